/** Chooses the timing profile of a new cluster. */
import { TIMING_PROFILES } from '@nyx/config/joining';
import { UsageError } from '../arguments/usage-error.ts';
import type { GivenOptions } from '../command.ts';
import type { Terminal } from '../terminal/terminal.ts';
import type { Protection } from './protection.ts';

const RISK = 'This host is a virtual machine. With the default timing, a node that is paused for two seconds';
const GUIDE = 'See /usr/share/doc/nyx-cluster/guides/virtual-machines.md';

export const VM_TIMING_HINT = `${RISK} is fenced. To tolerate pauses, set timing: vm, or pass --timing vm in a new setup. ${GUIDE}`;

const COSTS: Readonly<Record<Protection, string>> = {
  'fence-device':
    'A hung or partitioned node then fails over 35 s later. A node that its fence device reports as off does not wait.',
  witness: 'A failover without a fence device then takes about 5.5 minutes instead of 8 s.',
  none: 'Every failover from a lost node then takes 35 s longer.',
};

/** Returns the value of `--timing`, if it is given. Throws a {@link UsageError} for an unknown profile. */
export function givenTiming(options: GivenOptions) {
  const given = options.value('timing');
  const profile = TIMING_PROFILES.find((name) => name === given);
  if (given === null || profile) return profile;
  throw new UsageError(`Unknown timing profile "${given}".`, `Use one of: ${TIMING_PROFILES.join(', ')}.`);
}

/** Proposes `timing: vm` on a virtual machine. Returns whether the operator accepts it, or `null` if there is no terminal. */
export async function proposeVmTiming(
  { ask, note }: Pick<Terminal, 'ask' | 'note'>,
  protection: Protection,
): Promise<boolean | null> {
  if (!ask) return null;
  note(`${RISK}, as for a snapshot, counts as failed.`);
  note(`timing: vm tolerates a pause of 30 s. ${COSTS[protection]} ${GUIDE}`);
  for (;;) {
    const answer = await ask('Use timing: vm? [Y/n] ');
    // An operator who presses Ctrl-D wants to leave, and has not accepted the default.
    if (answer === null) throw new UsageError('No timing was chosen.', 'Pass --timing vm or --timing default.');
    if (/^(y|yes|)$/i.test(answer)) return true;
    if (/^no?$/i.test(answer)) return false;
  }
}
