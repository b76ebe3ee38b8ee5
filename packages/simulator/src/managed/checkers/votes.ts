/** The checkers' own count of quorum votes, independent of the manager's. */
import type { ManagerCore } from '@nyx/crm/core';

/** True if the manager's current or proposed terms name a witness. */
export const hasWitness = ({ state: { arbitration } }: ManagerCore): boolean =>
  Boolean(arbitration?.terms.witness ?? arbitration?.change?.terms.witness);

/** True if the manager has a witness and acts for the cluster without its peer. */
export const continuesByWitness = (core: ManagerCore): boolean =>
  hasWitness(core) && core.mayStartNewResources && core.state.primary.component.members.length === 1;

/** True if `some` have more than half of the votes of `nodes`. */
export function hasMostVotes(
  nodes: readonly { readonly name: string; readonly votes: number }[],
  some: readonly { readonly name: string }[],
): boolean {
  let lead = 0;
  for (const { name, votes } of nodes) lead += some.some((each) => each.name === name) ? votes : -votes;
  return lead > 0;
}
