/**
 * What of a changed configuration only a node's own file can bring about, and how: nodes, links and quorum while the ring runs, the rest
 * by a restart.
 *
 * It compares; it does not look at what runs.
 */
import type { ClusterConfiguration, NodeConfiguration } from './cluster-configuration.ts';

/** What each node reads from its own file. */
export type LocalPart = Pick<
  ClusterConfiguration,
  'cluster' | 'nodes' | 'keyFile' | 'linkPolicy' | 'ports' | 'timing' | 'quorum' | 'watchdog'
>;

export interface LocalDifferences {
  /** Nodes, their links or the quorum are other ones; a running ring takes those over. */
  readonly ring: boolean;
  /** Keys of the document that a running ring does not take over, in the document's order. */
  readonly restart: readonly string[];
}

export function localDifferences(before: LocalPart, after: LocalPart): LocalDifferences {
  const differs = (one: unknown, other: unknown): boolean => JSON.stringify(one) !== JSON.stringify(other);
  return {
    ring:
      differs(byId(before.nodes).map(ofRing), byId(after.nodes).map(ofRing)) || differs(before.quorum, after.quorum),
    restart: [
      ...(differs(before.cluster, after.cluster) ? ['cluster'] : []),
      ...(differs(before.keyFile, after.keyFile) ? ['key'] : []),
      ...(differs(before.linkPolicy, after.linkPolicy) ? ['link-policy'] : []),
      ...(differs(before.ports, after.ports) ? ['ports'] : []),
      ...(differs(timingOf(before), timingOf(after)) ? ['timing'] : []),
      ...(differs(before.watchdog, after.watchdog) ? ['watchdog'] : []),
    ],
  };
}

/** Whether a node that goes by `before` may go by `after` at once, whatever the others do meanwhile, and also if it is restarted now. */
export const mayFollow = (before: LocalPart, after: LocalPart): boolean =>
  localDifferences(before, after).restart.length === 0 && keepsLinks(before, after);

const byId = (nodes: readonly NodeConfiguration[]): readonly NodeConfiguration[] =>
  [...nodes].sort((left, right) => left.id - right.id);

const ofRing = ({ id, name, votes, links }: NodeConfiguration): unknown => [id, name, votes, links];

/**
 * Whether every two nodes that stay keep a link at its place, so that all members may take the other nodes and links at the same time. Else
 * they would lose each other, and a person has one node after the other read its file.
 */
export function keepsLinks(before: Pick<LocalPart, 'nodes'>, after: Pick<LocalPart, 'nodes'>): boolean {
  const staying = before.nodes.flatMap(({ name, links }) => {
    const node = after.nodes.find((each) => each.name === name);
    return node ? [{ before: links, after: node.links }] : [];
  });
  const isKept = (_: unknown, link: number): boolean =>
    staying.every((node) => node.before[link] !== undefined && node.before[link] === node.after[link]);
  return staying.length < 2 || (staying[0]?.before.some(isKept) ?? false);
}

/** The order in which single values are written makes no difference. */
const timingOf = ({ timing }: LocalPart): unknown => [
  timing.profile,
  Object.entries(timing.values).sort(([left], [right]) => (left < right ? -1 : 1)),
];
