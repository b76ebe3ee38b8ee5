/** Asks Corosync and DRBD on this host for the risks that neither the CIB nor corosync.conf shows. */
import { execFile } from 'node:child_process';
import { drbdPoliciesIn } from '@nyx/config';
import type { HostFindings } from '@nyx/import';
import { PROGRAMS } from './host-pacemaker.ts';

const TIMEOUT_MS = 10_000;

/** Ignores the exit code: `corosync-cfgtool` may fail because a link is down, and DRBD need not be installed. */
const printedBy = (program: string, word: string): Promise<string> =>
  new Promise((resolve) => {
    execFile(`${PROGRAMS}/${program}`, [word], { timeout: TIMEOUT_MS, killSignal: 'SIGKILL' }, (_, stdout) =>
      resolve(stdout),
    );
  });

/** Reads the output of `corosync-cfgtool -s`. */
export const deadLinksIn = (status: string): HostFindings['deadLinks'] =>
  status
    .split(/^LINK ID /m)
    .slice(1)
    .filter((link) => /\bdisconnected\b/.test(link))
    .map((link) => Number.parseInt(link, 10));

/** Never rejects. A program that is missing or hangs contributes nothing. */
export async function readHostFindings(): Promise<HostFindings> {
  const [links, dump] = await Promise.all([printedBy('corosync-cfgtool', '-s'), printedBy('drbdadm', 'dump')]);
  const policies = drbdPoliciesIn(dump);
  return {
    deadLinks: deadLinksIn(links),
    drbdPolicies: new Map(policies.map(({ name, fencing }) => [name, fencing])),
    unsupportedDrbd: policies.flatMap(({ name, unsupported }) => unsupported.map((feature) => ({ name, feature }))),
  };
}
