/** Gives the protocol of each backend the guarantees of a `WitnessStore`. */
import { setTimeout as delay } from 'node:timers/promises';
import { formatDuration, isNyxError, NyxError, t } from '@nyx/foundation';
import { ConditionForms } from './condition-forms.ts';
import { etcdProtocol } from './etcd-protocol.ts';
import { nyxProtocol } from './nyx-protocol.ts';
import { proveRecords } from './proof.ts';
import { isThrottled } from './protocol-parts.ts';
import { s3Protocol } from './s3-protocol.ts';
import type { ConditionForm, StoreLocation, WitnessStore } from './store.ts';
import { StoreConnections } from './store-connections.ts';

const PROTOCOLS = { nyx: nyxProtocol, etcd: etcdProtocol, s3: s3Protocol };
/** Short, because the write may be a win. */
const THROTTLED_RETRY_MS = 100;

function urlOf({ url, backend, fingerprint, caFile }: StoreLocation): URL {
  const parsed = URL.parse(url);
  const needsTls = backend === 'nyx' || fingerprint !== null || caFile !== null;
  if (parsed?.protocol === 'https:' || (parsed?.protocol === 'http:' && !needsTls)) return parsed;
  throw new NyxError('NYX_WITNESS_UNUSABLE', t`the URL of the witness is not a valid https:// URL`, {
    remedy: t`Correct the URL.`,
  });
}

/** One call of a client. It ends with `timeoutError`, if that is set, when its time is up. */
interface Call {
  readonly deadline: AbortSignal;
  timeoutError?: unknown;
}

/** Returns a function that limits a call to the location's timeout, and turns its errors into a `NyxError`. */
function limiter(connections: StoreConnections, { timeoutMs }: StoreLocation) {
  const unreachable = (detail: string): NyxError =>
    new NyxError('NYX_WITNESS_UNREACHABLE', t`the witness at ${connections.host} is unreachable (${detail})`);
  const connectionError = ({ code, name, syscall }: NodeJS.ErrnoException): NyxError =>
    unreachable(syscall === 'getaddrinfo' ? t`its host name cannot be resolved: ${code ?? name}` : (code ?? name));
  return <Result>(run: (call: Call) => Promise<Result>): Promise<Result> =>
    new Promise((resolve, reject) => {
      const deadline = new AbortController();
      const call: Call = { deadline: deadline.signal };
      const timer = setTimeout(() => {
        reject(call.timeoutError ?? unreachable(t`no answer within ${formatDuration(timeoutMs)}`));
        deadline.abort();
        // The name may lead to another server by now.
        connections.closeIdle();
      }, timeoutMs);
      run(call)
        .finally(() => clearTimeout(timer))
        .then(resolve, (error) => reject(isNyxError(error) ? error : connectionError(error)));
    });
}

/** Sends a write at once, and repeats it while the store throttles it. */
async function despiteThrottling<Result>(call: Call, write: () => Promise<Result>): Promise<Result> {
  for (;;) {
    try {
      return await write();
    } catch (error) {
      if (!isThrottled(error)) throw error;
      call.timeoutError = error;
      await delay(THROTTLED_RETRY_MS, null, { signal: call.deadline });
    }
  }
}

/**
 * Returns a client that connects on first use. `credentials` is the token for `nyx`, USER:PASSWORD for `etcd`, or
 * ACCESS_KEY:SECRET_KEY for `s3`. Throws a `NyxError` if the URL or the credentials are malformed.
 */
export function openWitness(location: StoreLocation, credentials: string | null): WitnessStore {
  const connections = new StoreConnections(urlOf(location), location);
  const protocol = PROTOCOLS[location.backend](connections, credentials?.trim() ?? null, location);
  const { discard, forms = ['standard'] } = protocol;
  const limited = limiter(connections, location);
  const records = {
    read: (key: string) => limited(({ deadline }) => protocol.read(key, deadline)),
    ...(discard && { discard: (key: string) => limited(({ deadline }) => discard(key, deadline)) }),
  };
  const write = async (key: string, version: string | null, text: string, form: ConditionForm, { deadline }: Call) => {
    const outcome = await protocol.swap(key, version, text, deadline, form);
    if (outcome === 'stored') return { isStored: true, isFormRefused: false };
    // A request that was sent twice conflicts with itself. Texts are unique, so finding this one proves the write.
    const found = await protocol.read(key, deadline);
    return { isStored: found?.text === text, isFormRefused: outcome === 'refused' && found?.version === version };
  };
  const conditions = new ConditionForms(forms, (form, scratchKey, pace) => {
    const swap: WitnessStore['swap'] = (key, version, text) =>
      limited(async (call) => (await write(key, version, text, form, call)).isStored);
    return proveRecords({ ...records, swap }, scratchKey, pace);
  });
  return {
    ...records,
    swap: (key, version, text) =>
      limited(async (call) => {
        const writeIn = (form: ConditionForm) => despiteThrottling(call, () => write(key, version, text, form, call));
        const form = conditions.current;
        const { isStored, isFormRefused } = await writeIn(form);
        if (isStored || !isFormRefused || !(await conditions.replace(form, key))) return isStored;
        return (await writeIn(conditions.current)).isStored;
      }),
    chooseForm: (scratchKey) => conditions.choose(scratchKey),
    close: () => connections.close(),
  };
}
