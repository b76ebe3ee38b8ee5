/**
 * Keeps the commands of test machines off the real network. The tests use private addresses that may exist there too,
 * and `nsenter` can succeed in the wrong namespace, for example when it resolves a PID in another PID namespace.
 */
import { readlinkSync } from 'node:fs';
import { NyxError } from '@nyx/foundation';

/** The exit status of a command that was refused. */
export const REFUSED_STATUS = 125;

const GUARD = `actual=$(readlink /proc/self/ns/net)
[ "$actual" != "$0" ] || exec "$@"
echo "Refused to run a command outside the lab: its network namespace is \${actual:-unknown}, not $0." >&2
exit ${REFUSED_STATUS}`;

/** Returns the identifier of a process's network namespace, such as `net:[4026531840]`. Throws if it has exited. */
export const networkNamespaceOf = (pid: number): string => readlinkSync(`/proc/${pid}/ns/net`);

/**
 * Returns a command prefix that goes after `nsenter`. It executes the rest of the command line only in the network
 * namespace `expected`, and otherwise exits with {@link REFUSED_STATUS}. Throws if `expected` is the caller's own.
 */
export function onlyInNamespace(expected: string): readonly string[] {
  if (expected === networkNamespaceOf(process.pid)) {
    throw new NyxError('NYX_LAB_COMMAND_FAILED', `refused to run a command outside the lab, in ${expected}`);
  }
  return ['sh', '-c', GUARD, expected];
}
