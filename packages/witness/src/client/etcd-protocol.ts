/**
 * Records as etcd keys, through the JSON gateway of etcd 3.4 and later. The version is the key's `mod_revision`, which is 0
 * for a missing key. Range requests are linearizable by default.
 */
import { NyxError, t } from '@nyx/foundation';
import { credentialPair, statusError } from './protocol-parts.ts';
import type { StoreProtocol } from './store.ts';
import type { StoreConnections, StoreResponse } from './store-connections.ts';

const base64 = (text: string): string => Buffer.from(text).toString('base64');
const etcdKey = (key: string): string => base64(`/nyx/${key}`);
const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> => Object(value);

/** etcd's gRPC codes are ambiguous. Its own client also tells errors apart by these fixed texts. */
function errorOf({ status, body }: StoreResponse): NyxError {
  if (body.includes('database space exceeded'))
    return new NyxError('NYX_WITNESS_FULL', t`the etcd database of the witness is full`, {
      remedy: t`Compact and defragment it, then run: [[etcdctl alarm disarm]]`,
    });
  const denial = /authentication (failed|is not enabled)|user name is empty|permission denied/.exec(body)?.[0];
  return denial ? statusError(401, denial) : statusError(status);
}

function resultOf(response: StoreResponse): Readonly<Record<string, unknown>> {
  if (response.status !== 200) throw errorOf(response);
  try {
    const result = fieldsOf(JSON.parse(response.body));
    if (result.header) return result;
  } catch {
    // Reported below, without the parser's message, which quotes the body.
  }
  throw statusError(response.status, t`not from etcd`);
}

export function etcdProtocol(connections: StoreConnections, credentials: string | null): StoreProtocol {
  const [name, password] = credentials === null ? [] : credentialPair(credentials, 'USER:PASSWORD');
  let token: string | null = null;
  const post = (route: string, value: object, authorization: string | null, deadline: AbortSignal) => {
    const headers = { 'content-type': 'application/json', ...(authorization !== null && { authorization }) };
    const path = `${connections.basePath}/v3/${route}`;
    return connections.send({ method: 'POST', path, headers, body: JSON.stringify(value) }, deadline);
  };
  const call = async (route: string, value: object, deadline: AbortSignal) => {
    if (name === undefined) return resultOf(await post(route, value, null, deadline));
    // A reinstalled etcd never answers a request with a token from its former life, because it waits for that token's log index.
    deadline.addEventListener('abort', () => {
      token = null;
    });
    const response = token === null ? null : await post(route, value, token, deadline);
    // A token expires, and is void after a restart of etcd or a change of its users.
    if (response?.status === 200) return resultOf(response);
    token = String(resultOf(await post('auth/authenticate', { name, password }, null, deadline)).token);
    return resultOf(await post(route, value, token, deadline));
  };
  return {
    async read(key, deadline) {
      const { kvs } = await call('kv/range', { key: etcdKey(key) }, deadline);
      if (!Array.isArray(kvs) || kvs.length === 0) return null;
      const { value = '', mod_revision: version } = fieldsOf(kvs[0]);
      if (typeof value !== 'string' || typeof version !== 'string') throw statusError(200, t`not from etcd`);
      return { text: Buffer.from(value, 'base64').toString(), version };
    },
    async swap(key, version, text, deadline) {
      const compare = [{ key: etcdKey(key), target: 'MOD', result: 'EQUAL', mod_revision: version ?? '0' }];
      const success = [{ request_put: { key: etcdKey(key), value: base64(text) } }];
      return (await call('kv/txn', { compare, success }, deadline)).succeeded === true ? 'stored' : 'refused';
    },
  };
}
