/** The client side of the Nyx witness server's protocol. See `server/witness-server.ts`. */

import { t } from '@nyx/foundation';
import { malformedCredentials, preconditionFor, statusError } from './protocol-parts.ts';
import type { StoreProtocol } from './store.ts';
import type { StoreConnections } from './store-connections.ts';

export function nyxProtocol(connections: StoreConnections, token: string | null): StoreProtocol {
  if (token === null || !/^[!-~]+$/.test(token)) throw malformedCredentials(t`that \`nyx-witness token\` prints`);
  const authorization = `Bearer ${token}`;
  const pathOf = (key: string): string => `${connections.basePath}/v1/records/${encodeURIComponent(key)}`;
  return {
    async read(key, deadline) {
      const request = { method: 'GET', path: pathOf(key), headers: { authorization }, body: '' };
      const { status, etag, body } = await connections.send(request, deadline);
      if (status === 204) return null;
      if (status !== 200 || !etag) throw statusError(status);
      return { text: body, version: etag };
    },
    async swap(key, version, body, deadline) {
      const headers = { authorization, ...preconditionFor(version) };
      const { status } = await connections.send({ method: 'PUT', path: pathOf(key), headers, body }, deadline);
      if (status !== 204 && status !== 412) throw statusError(status);
      return status === 204 ? 'stored' : 'refused';
    },
  };
}
