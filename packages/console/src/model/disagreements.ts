/**
 * Finds the points on which nodes disagree about the cluster. The console cannot know which node is right, so it shows
 * all views.
 */
import type { PeerView } from '@nyx/api/client';
import type { StatusView } from '@nyx/contract';

export interface Disagreement {
  readonly subject: string;
  /**
   * Each node's view, by node name: a node state, or the node that runs a service (`null` if stopped, `unknown` if not
   * known).
   */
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

/** Returns the nodes and services about which the responding nodes disagree. A node's view of itself is ignored. */
export function disagreementsOf(own: StatusView, views: readonly PeerView[]): readonly Disagreement[] {
  const all = [own, ...views.flatMap(({ status }) => status ?? [])].map(
    (status) => [status.seenBy, beliefsOf(status)] as const,
  );
  const subjects = new Set(all.flatMap(([, beliefs]) => [...beliefs.keys()]));
  return [...subjects].flatMap((subject) => {
    const by = new Map(
      all.flatMap(([node, beliefs]) => (beliefs.has(subject) ? [[node, beliefs.get(subject) ?? null]] : [])),
    );
    // Also report a disagreement if a node responds to the console while other nodes consider it lost.
    const isHere =
      all.some(([node]) => node === subject) &&
      [...by.values()].some((state) => state === 'lost' || state === 'fencing');
    return new Set(by.values()).size > 1 || isHere ? [{ subject, by }] : [];
  });
}
