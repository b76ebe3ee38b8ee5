/**
 * Compares the settings that each node reads from its local file. A running ring can reload nodes, links, quorum and
 * the transport; the other settings need a restart.
 *
 * It compares two configurations and does not inspect the running system.
 */
import type { ClusterConfiguration, NodeConfiguration } from './cluster-configuration.ts';

/** The settings that each node reads from its local configuration file. */
export type LocalPart = Pick<
  ClusterConfiguration,
  'cluster' | 'nodes' | 'keyFile' | 'linkPolicy' | 'multicast' | 'ports' | 'timing' | 'quorum' | 'watchdog'
>;

export interface LocalDifferences {
  /** True if the nodes, their links, the quorum settings or the transport differ. A running ring can reload those. */
  readonly ring: boolean;
  /** The changed keys among those. */
  readonly reload: readonly string[];
  /** The changed keys that need a restart, in schema order. */
  readonly restart: readonly string[];
  /**
   * The changed settings that must be equal on all running nodes, so that all nodes must be stopped to change them. The
   * other keys in `restart` can be changed by restarting one node at a time.
   */
  readonly allAtOnce: readonly string[];
}

export function localDifferences(before: LocalPart, after: LocalPart): LocalDifferences {
  const differs = (one: unknown, other: unknown): boolean => JSON.stringify(one) !== JSON.stringify(other);
  const reload = [
    ...(differs(byId(before.nodes).map(ofRing), byId(after.nodes).map(ofRing)) ? ['nodes'] : []),
    ...(differs(before.quorum, after.quorum) ? ['quorum'] : []),
    ...(differs(before.multicast, after.multicast) ? ['transport'] : []),
  ];
  return {
    ring: reload.length > 0,
    reload,
    restart: [
      ...(differs(before.cluster, after.cluster) ? ['cluster'] : []),
      ...(differs(before.keyFile, after.keyFile) ? ['key-file'] : []),
      ...(differs(before.linkPolicy, after.linkPolicy) ? ['link-policy'] : []),
      ...(differs(before.ports.ring, after.ports.ring) ? ['ring-port'] : []),
      ...(differs(timingOf(before), timingOf(after)) ? ['timing'] : []),
      ...(differs(before.watchdog, after.watchdog) ? ['watchdog'] : []),
    ],
    allAtOnce: [
      ...(differs(before.cluster, after.cluster) ? ['cluster'] : []),
      ...(differs(before.ports.ring, after.ports.ring) ? ['ring-port'] : []),
      ...(differs(before.watchdog?.selfFencing ?? false, after.watchdog?.selfFencing ?? false)
        ? ['watchdog.self-fencing']
        : []),
    ],
  };
}

/** Returns the nodes that are in both configurations with different IDs. */
export const changedNodeIds = (
  before: Pick<LocalPart, 'nodes'>,
  after: Pick<LocalPart, 'nodes'>,
): readonly { readonly name: string; readonly from: number; readonly to: number }[] =>
  before.nodes.flatMap(({ name, id }) => {
    const node = after.nodes.find((each) => each.name === name);
    return node && node.id !== id ? [{ name, from: id, to: node.id }] : [];
  });

/**
 * True if a node can switch from the configuration `before` to `after` automatically: the change needs no restart, and
 * the nodes stay connected even if they switch at different times. See {@link keepsLinks} for `gone`.
 */
export const mayFollow = (before: LocalPart, after: LocalPart, gone: readonly string[] = []): boolean =>
  localDifferences(before, after).restart.length === 0 && keepsLinks(before, after, gone);

const byId = (nodes: readonly NodeConfiguration[]): readonly NodeConfiguration[] =>
  [...nodes].sort((left, right) => left.id - right.id);

const ofRing = ({ id, name, votes, links }: NodeConfiguration): unknown => [id, name, votes, links];

/**
 * True if at least one link keeps its addresses on all nodes that are in both configurations. Only then can all nodes
 * apply the change at once without losing contact; otherwise the operator must reload them one at a time. The nodes
 * in `gone` are off and have no contact to lose, so all their addresses may change.
 */
export function keepsLinks(
  before: Pick<LocalPart, 'nodes'>,
  after: Pick<LocalPart, 'nodes'>,
  gone: readonly string[] = [],
): boolean {
  const staying = before.nodes.flatMap(({ name, links }) => {
    const node = after.nodes.find((each) => each.name === name);
    return node ? [{ before: gone.includes(name) ? node.links : links, after: node.links }] : [];
  });
  const isKept = (_: unknown, link: number): boolean =>
    staying.every((node) => node.before[link] !== undefined && node.before[link] === node.after[link]);
  return staying.length < 2 || (staying[0]?.before.some(isKept) ?? false);
}

/** Sorts the overrides, so that their order in the file does not count as a difference. */
const timingOf = ({ timing }: LocalPart): unknown => [
  timing.profile,
  Object.entries(timing.values).sort(([left], [right]) => (left < right ? -1 : 1)),
];
