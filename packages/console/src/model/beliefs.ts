/** Where nodes believe different things of the cluster. Which of them is right nobody can say from here, so they stand side by side. */
import type { PeerView } from '@nyx/api/client';
import type { StatusView } from '@nyx/crm/contract';

export interface Belief {
  readonly subject: string;
  /** By the node that believes it: the state of a node, or where a service runs; `null` for nowhere, `unknown` where it cannot tell. */
  readonly by: ReadonlyMap<string, string | null>;
}

function beliefsOf({ seenBy, nodes, resources }: StatusView): ReadonlyMap<string, string | null> {
  const states = nodes.filter(({ name }) => name !== seenBy).map(({ name, state }) => [name, state] as const);
  const places = resources.map(
    ({ id, group, state, node }) =>
      [group ?? id, state === 'started' ? node : state === 'unknown' ? state : null] as const,
  );
  return new Map([...states, ...places]);
}

/** What not all nodes that answer say the same of. No node says anything of itself. */
export function differingBeliefs(own: StatusView, views: readonly PeerView[]): readonly Belief[] {
  const all = [own, ...views.flatMap(({ status }) => status ?? [])].map(
    (status) => [status.seenBy, beliefsOf(status)] as const,
  );
  const subjects = new Set(all.flatMap(([, beliefs]) => [...beliefs.keys()]));
  return [...subjects].flatMap((subject) => {
    const by = new Map(
      all.flatMap(([node, beliefs]) => (beliefs.has(subject) ? [[node, beliefs.get(subject) ?? null]] : [])),
    );
    // A node that answers is there, whatever others say of it.
    const isHere =
      all.some(([node]) => node === subject) &&
      [...by.values()].some((state) => state === 'lost' || state === 'fencing');
    return new Set(by.values()).size > 1 || isHere ? [{ subject, by }] : [];
  });
}
