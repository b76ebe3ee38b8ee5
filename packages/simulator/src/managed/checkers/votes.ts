/** The checkers' own count of quorum votes, independent of the manager's. */

/** True if `some` have more than half of the votes of `nodes`. */
export function hasMostVotes(
  nodes: readonly { readonly name: string; readonly votes: number }[],
  some: readonly { readonly name: string }[],
): boolean {
  let lead = 0;
  for (const { name, votes } of nodes) lead += some.some((each) => each.name === name) ? votes : -votes;
  return lead > 0;
}
