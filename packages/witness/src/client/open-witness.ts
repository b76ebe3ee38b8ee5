/** Gives the protocol of each backend the guarantees of a `WitnessStore`. */
import { formatDuration, isNyxError, NyxError, t } from '@nyx/foundation';
import { etcdProtocol } from './etcd-protocol.ts';
import { nyxProtocol } from './nyx-protocol.ts';
import { s3Protocol } from './s3-protocol.ts';
import type { StoreLocation, WitnessStore } from './store.ts';
import { StoreConnections } from './store-connections.ts';

const PROTOCOLS = { nyx: nyxProtocol, etcd: etcdProtocol, s3: s3Protocol };

function urlOf({ url, backend, fingerprint, caFile }: StoreLocation): URL {
  const parsed = URL.parse(url);
  const needsTls = backend === 'nyx' || fingerprint !== null || caFile !== null;
  if (parsed?.protocol === 'https:' || (parsed?.protocol === 'http:' && !needsTls)) return parsed;
  throw new NyxError('NYX_WITNESS_UNUSABLE', t`the URL of the witness is not a valid https:// URL`, {
    remedy: t`Correct the URL.`,
  });
}

/**
 * Returns a client that connects on first use. `credentials` is the token for `nyx`, USER:PASSWORD for `etcd`, or
 * ACCESS_KEY:SECRET_KEY for `s3`. Throws a `NyxError` if the URL or the credentials are malformed.
 */
export function openWitness(location: StoreLocation, credentials: string | null): WitnessStore {
  const connections = new StoreConnections(urlOf(location), location);
  const { read, swap, discard } = PROTOCOLS[location.backend](connections, credentials?.trim() ?? null, location);
  const unreachable = (detail: string): NyxError =>
    new NyxError('NYX_WITNESS_UNREACHABLE', t`the witness at ${connections.host} is unreachable (${detail})`);
  const connectionError = ({ code, name, syscall }: NodeJS.ErrnoException): NyxError =>
    unreachable(syscall === 'getaddrinfo' ? t`its host name cannot be resolved: ${code ?? name}` : (code ?? name));
  const limited = <Result>(call: (deadline: AbortSignal) => Promise<Result>): Promise<Result> =>
    new Promise((resolve, reject) => {
      const deadline = new AbortController();
      const timer = setTimeout(() => {
        reject(unreachable(t`no answer within ${formatDuration(location.timeoutMs)}`));
        deadline.abort();
      }, location.timeoutMs);
      call(deadline.signal)
        .finally(() => clearTimeout(timer))
        .then(resolve, (error) => reject(isNyxError(error) ? error : connectionError(error)));
    });
  return {
    read: (key) => limited((deadline) => read(key, deadline)),
    // A request that was sent twice conflicts with itself. Texts are unique, so finding this one proves the write.
    swap: (key, version, text) =>
      limited(
        async (deadline) => (await swap(key, version, text, deadline)) || (await read(key, deadline))?.text === text,
      ),
    ...(discard && { discard: (key) => limited((deadline) => discard(key, deadline)) }),
    close: () => connections.close(),
  };
}
