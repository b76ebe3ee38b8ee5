/**
 * Applies changes in this node's files to the running ring. Keys, nodes, links, quorum settings and the transport can
 * change without a restart.
 *
 * If any other setting differs, the whole reload is rejected and the error names those settings. A file is never partly
 * applied.
 */
import { isDeepStrictEqual } from 'node:util';
import { changedNodeIds, type LocalSettings, localDifferences } from '@nyx/config';
import { marked, NyxError } from '@nyx/foundation';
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

/** True if `after` still has the key with which a ring that uses `before` encrypts. */
export const sharesKey = ({ keys: [inUse] }: LocalFiles, after: LocalFiles): boolean =>
  inUse !== undefined && after.keys.map(hex).includes(hex(inUse));

/**
 * Applies the changes and returns one sentence per change. Throws `NYX_HOST_RESTART_NEEDED`, without applying anything,
 * if a setting differs that needs a restart. Throws `NYX_HOST_RELOAD_UNSAFE` if the changes would
 * separate this node from the other members, which would then fence it.
 */
export async function applyReload(
  ring: Pick<RunningRing, 'changeNodes' | 'changeTransport' | 'replaceKeys' | 'status'>,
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
  refuseSeparation(
    before,
    after,
    ring.status().membership.configuration.members.map(({ name }) => name),
  );
  const changes: string[] = [];
  if (isOtherRing) {
    const { nodes, quorum } = ringNodes(after.settings);
    await ring.changeNodes(nodes, quorum);
    ring.changeTransport(after.settings.multicast);
    changes.push(...ringChanges(before.settings, after.settings));
  }
  if (!isDeepStrictEqual(before.keys.map(hex), after.keys.map(hex))) {
    ring.replaceKeys(after.keys);
    changes.push(`Reloaded the key file. Number of keys: ${after.keys.length}.`);
  }
  return changes;
}

function refuseSeparation(before: LocalFiles, after: LocalFiles, members: readonly string[]): void {
  // An absent node may have been removed and added again while this node was off.
  const changed = changedNodeIds(before.settings, after.settings).find(({ name }) => members.includes(name));
  if (changed) {
    const message = `The configuration file changes the ID of ${changed.name} from ${changed.from} to ${changed.to}.`;
    throw new NyxError('NYX_HOST_RELOAD_UNSAFE', message, {
      remedy: 'Restore the ID. A node keeps its ID until it is removed.',
    });
  }
  // A node that is alone may have the wrong key, and a reload is how the operator corrects that.
  if (members.length > 1 && !sharesKey(before, after)) {
    const message = `${after.settings.keyFile} does not contain the cluster key that is in use.`;
    throw new NyxError('NYX_HOST_RELOAD_UNSAFE', message, {
      remedy: marked`Copy the key file from another node. To replace the key on all nodes, run: [[nyxctl key rotate]]`,
    });
  }
}

/** Describes the changes to nodes, links, quorum or transport, one sentence each. */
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
    ...(isDeepStrictEqual(before.multicast, after.multicast)
      ? []
      : [`The transport settings have changed. This node now uses ${after.multicast ? 'multicast' : 'unicast'}.`]),
  ];
  return changes.length > 0 ? changes : ['The quorum settings have changed.'];
}

const hex = (key: Uint8Array): string => Buffer.from(key).toString('hex');
