/** Predicts where each resource runs once the cluster has settled, and whether its clients notice the way there. */
import { stripInstance } from '../model/names.ts';
import { configuredTree } from '../model/resource-tree.ts';
import { resourceActivity } from '../observe/resource-activity.ts';
import type { ActionKind } from '../plan/schedule.ts';
import type { Settled } from '../simulate/settle.ts';

interface Place {
  readonly node: string;
  readonly role: 'Started' | 'Unpromoted' | 'Promoted';
}

export interface PredictedPlacement {
  /** The ID of a primitive. The instances of a clone share one entry. */
  readonly resource: string;
  /** The working instances without the assumptions. */
  readonly before: readonly Place[];
  readonly after: readonly Place[];
  /**
   * `none`: an instance keeps serving throughout, or none served before. `interrupted`: the resource serves again after
   * a restart or failover. `down`: it does not. Of a clone with a promoted instance, only promoted instances serve.
   */
  readonly impact: 'none' | 'interrupted' | 'down';
}

/** The scheduler treats resources on a lost node as active until it is fenced, but clients cannot use them. */
function placesIn({ model }: Settled): ReadonlyMap<string, readonly Place[]> {
  const lost = model.nodes.filter(({ presence }) => presence === 'lost').map(({ name }) => name);
  const clones = model.resources.filter((each) => each.kind === 'clone' && each.settings.promotable);
  const promotable = new Set(clones.flatMap(configuredTree).map(({ id }) => id));
  const places = new Map<string, readonly Place[]>();
  for (const { resource, role: recorded, activeOn, failure } of resourceActivity(model)) {
    const id = stripInstance(resource);
    // The history of an instance that was never promoted says only that it has started.
    const role = recorded === 'Started' && promotable.has(id) ? 'Unpromoted' : recorded;
    const working = activeOn.filter((node) => !lost.includes(node) && failure?.node !== node);
    const own = role === 'Stopped' ? [] : working.map((node) => ({ node, role }));
    places.set(id, [...(places.get(id) ?? []), ...own]);
  }
  return places;
}

const keyOf = (kind: ActionKind, resource: string, node: string | null): string =>
  `${kind} ${stripInstance(resource)} ${node}`;

const actionsIn = ({ rounds }: Settled): ReadonlySet<string> =>
  new Set(
    rounds.flatMap(({ executions }) =>
      executions.map(({ action: { kind, resource, node } }) => keyOf(kind, resource ?? '', node)),
    ),
  );

/** Compares the outcome under the assumptions with that without them. */
export function predictPlacements(baseline: Settled, outcome: Settled): readonly PredictedPlacement[] {
  const [usual, done] = [actionsIn(baseline), actionsIn(outcome)];
  const later = placesIn(outcome);
  return [...placesIn(baseline)].map(([resource, before]) => {
    const after = later.get(resource) ?? [];
    const isPromoted = before.some(({ role }) => role === 'Promoted');
    const serving = (places: readonly Place[]): readonly string[] =>
      places.filter(({ role }) => !isPromoted || role === 'Promoted').map(({ node }) => node);
    const causes = (kind: ActionKind, node: string): boolean =>
      done.has(keyOf(kind, resource, node)) && !usual.has(keyOf(kind, resource, node));
    const continues = (node: string): boolean =>
      causes('migrateTo', node) || (serving(after).includes(node) && !causes('stop', node) && !causes('demote', node));
    if (before.length === 0 || serving(before).some(continues)) return { resource, before, after, impact: 'none' };
    return { resource, before, after, impact: serving(after).length === 0 ? 'down' : 'interrupted' };
  });
}
