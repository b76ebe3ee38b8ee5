/** Records as objects in an S3 bucket, written with conditional `PutObject` requests. The version is the ETag. */
import { NyxError, t } from '@nyx/foundation';
import aws4 from 'aws4';
import { credentialPair, preconditionFor, statusError, throttledError } from './protocol-parts.ts';
import type { StoreLocation, StoreProtocol } from './store.ts';
import type { StoreConnections, StoreResponse } from './store-connections.ts';

const codeOf = ({ body }: StoreResponse): string | undefined => /<Code>([A-Za-z]{1,48})<\/Code>/.exec(body)?.[1];

function errorOf(response: StoreResponse): NyxError {
  const code = codeOf(response);
  const unusable = (message: string, remedy: string) => new NyxError('NYX_WITNESS_UNUSABLE', message, { remedy });
  switch (code) {
    case 'NoSuchBucket':
      return unusable(t`the bucket of the witness does not exist`, t`Create the bucket, or correct the URL.`);
    case 'RequestTimeTooSkewed':
      return unusable(t`this node's clock differs too much from the witness's clock`, t`Synchronize the clocks.`);
    case 'AuthorizationHeaderMalformed':
    case 'PermanentRedirect':
      return unusable(t`the bucket of the witness is in another region`, t`Correct the region and the URL.`);
    case 'AccessDenied':
      return new NyxError('NYX_WITNESS_DENIED', t`the credentials give no access to the bucket of the witness`, {
        remedy: t`Allow s3:GetObject, s3:PutObject and s3:ListBucket.`,
      });
    case 'NotImplemented':
      return new NyxError('NYX_WITNESS_UNSAFE', t`the witness does not support conditional writes`);
    default:
      if (response.status === 429 || code === 'SlowDown') return throttledError(code ?? `HTTP ${response.status}`);
      return statusError(code?.endsWith('QuotaExceeded') ? 507 : response.status, code);
  }
}

export function s3Protocol(
  connections: StoreConnections,
  credentials: string | null,
  location: StoreLocation,
): StoreProtocol {
  const [accessKeyId, secretAccessKey] = credentialPair(credentials ?? '', 'ACCESS_KEY:SECRET_KEY');
  const scope = { service: 's3', region: location.region ?? 'us-east-1', host: connections.host };
  const send = (method: string, key: string, deadline: AbortSignal, headers = {}, body = '') => {
    const request = { method, path: `${connections.basePath}/${encodeURIComponent(key)}`, body };
    const signed = aws4.sign({ ...scope, ...request, headers }, { accessKeyId, secretAccessKey });
    return connections.send({ ...request, headers: { ...signed.headers } }, deadline);
  };
  return {
    forms: ['standard', 'unquoted'],
    async read(key, deadline) {
      const response = await send('GET', key, deadline);
      if (response.status === 200 && response.etag) return { text: response.body, version: response.etag };
      if (codeOf(response) === 'NoSuchKey') return null;
      throw errorOf(response);
    },
    async swap(key, version, text, deadline, form) {
      const etag = form === 'unquoted' ? (version?.replaceAll('"', '') ?? null) : version;
      const headers = { 'Content-Type': 'application/json', ...preconditionFor(etag) };
      const response = await send('PUT', key, deadline, headers, text);
      if (response.status === 200 && response.etag) return 'stored';
      const code = codeOf(response);
      if (response.status === 412 || code === 'NoSuchKey') return 'refused';
      if (code === 'ConditionalRequestConflict') return 'contended';
      throw errorOf(response);
    },
    async discard(key, deadline) {
      const response = await send('DELETE', key, deadline);
      if (response.status !== 204) throw errorOf(response);
    },
  };
}
