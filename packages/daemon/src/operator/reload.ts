/**
 * Applies changes in this node's files to the running ring. Keys, nodes, links and quorum settings can change without a
 * restart.
 *
 * If any other setting differs, the whole reload is rejected and the error names those settings. A file is never partly
 * applied.
 */
import { isDeepStrictEqual } from 'node:util';
import { type LocalSettings, localDifferences } from '@nyx/crm/configuration';
import { NyxError } from '@nyx/foundation';
import type { LinkedNode, RingQuorumOptions, RunningRing } from '@nyx/membership';

/** The contents of a node's configuration file and key file. */
export interface LocalFiles {
  readonly settings: LocalSettings;
  readonly keys: readonly Uint8Array[];
}

/** Converts the node list and quorum settings to the ring's option format. */
export const ringNodes = ({
  nodes,
  quorum,
}: Pick<LocalSettings, 'nodes' | 'quorum'>): {
  readonly nodes: readonly LinkedNode[];
  readonly quorum: RingQuorumOptions;
} => ({
  nodes: nodes.map(({ id, name, links }) => ({ id, name, addresses: links })),
  quorum: { ...quorum, votes: Object.fromEntries(nodes.map(({ name, votes }) => [name, votes])) },
});

/**
 * Applies the changes and returns one sentence per change. Throws `NYX_HOST_RESTART_NEEDED`, without applying anything,
 * if settings other than keys, nodes, links and quorum differ.
 */
export async function applyReload(
  ring: Pick<RunningRing, 'changeNodes' | 'replaceKeys'>,
  before: LocalFiles,
  after: LocalFiles,
): Promise<readonly string[]> {
  const { ring: isOtherRing, restart } = localDifferences(before.settings, after.settings);
  if (restart.length > 0) {
    throw new NyxError(
      'NYX_HOST_RESTART_NEEDED',
      `Changing these settings requires a restart: ${restart.join(', ')}.`,
      { data: { keys: restart } },
    );
  }
  const changes: string[] = [];
  if (isOtherRing) {
    const { nodes, quorum } = ringNodes(after.settings);
    await ring.changeNodes(nodes, quorum);
    changes.push(...ringChanges(before.settings, after.settings));
  }
  if (!isDeepStrictEqual(before.keys.map(hex), after.keys.map(hex))) {
    ring.replaceKeys(after.keys);
    changes.push(`Reloaded the key file. Number of keys: ${after.keys.length}.`);
  }
  return changes;
}

/** Describes the changes to nodes, links or quorum, one sentence each. */
function ringChanges(before: LocalSettings, after: LocalSettings): readonly string[] {
  const namesOf = ({ nodes }: LocalSettings): string => nodes.map(({ name }) => name).join(', ');
  const linksOf = ({ nodes }: LocalSettings): unknown =>
    nodes.flatMap(({ name, links }) => (before.nodes.some((node) => node.name === name) ? [links] : []));
  const own = after.nodes.find(({ name }) => name === after.self);
  const changes = [
    ...(namesOf(before) === namesOf(after) ? [] : [`The nodes are now ${namesOf(after)}.`]),
    ...(isDeepStrictEqual(linksOf(before), linksOf(after))
      ? []
      : [`The links have changed. This node now uses ${own?.links.join(' and ')}.`]),
  ];
  return changes.length > 0 ? changes : ['The quorum settings have changed.'];
}

const hex = (key: Uint8Array): string => Buffer.from(key).toString('hex');
