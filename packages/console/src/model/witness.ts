/** What the console derives from the state of the witness. */
import type { StatusView, WitnessStatus } from '@nyx/contract';

export const witnessTone = ({ state }: WitnessStatus): string =>
  state === 'ready' ? 'good' : state === 'blocked' ? 'bad' : 'warn';

/**
 * Whether to offer the confirmation that a node is off. A blocked node needs it even for a peer that has left, but the verdict
 * withholds it if the peer has won. A node that continues needs it only to take over.
 */
export function mayNeedConfirmation({ witness, fencing, nodes, seenBy, verdict }: StatusView, node: string): boolean {
  if (!witness || witness.arbiter === 'fencing')
    return nodes.some(({ name, state }) => name === node && (state === 'lost' || state === 'fencing'));
  if (node === seenBy) return false;
  if (witness.state === 'blocked') return verdict.problems.some(({ nextStep }) => nextStep?.action?.type === 'recover');
  return (
    witness.state === 'alone' &&
    fencing.pending.some(({ target, state }) => target === node && state !== 'self-fencing')
  );
}
