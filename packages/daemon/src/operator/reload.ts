/**
 * Reads this node's files again while the ring runs, and takes over what may change without a restart: keys, nodes, links and quorum.
 *
 * Anything else that differs is refused as a whole, with its names, so that a file is either in force or not.
 */
import { isDeepStrictEqual } from 'node:util';
import { type LocalSettings, localDifferences } from '@nyx/crm/configuration';
import { NyxError } from '@nyx/foundation';
import type { LinkedNode, RingQuorumOptions, RunningRing } from '@nyx/membership';

/** What a node is started with, as far as its files say it. */
export interface LocalFiles {
  readonly settings: LocalSettings;
  readonly keys: readonly Uint8Array[];
}

/** The nodes and the quorum of a node's files, as its ring takes them. */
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
 * Takes over what has changed and tells it in sentences; none where nothing has.
 * Throws `NYX_HOST_RESTART_NEEDED` where more than keys, nodes, links and quorum differ; then nothing has changed.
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
      `The file differs in ${restart.join(', ')}, which a running ring does not take over.`,
      { data: { keys: restart } },
    );
  }
  const told: string[] = [];
  if (isOtherRing) {
    const { nodes, quorum } = ringNodes(after.settings);
    await ring.changeNodes(nodes, quorum);
    told.push(...ringChanges(before.settings, after.settings));
  }
  if (!isDeepStrictEqual(before.keys.map(hex), after.keys.map(hex))) {
    ring.replaceKeys(after.keys);
    told.push(`The keys are read again; the file holds ${after.keys.length}.`);
  }
  return told;
}

/** What is other in the ring, in sentences. */
function ringChanges(before: LocalSettings, after: LocalSettings): readonly string[] {
  const namesOf = ({ nodes }: LocalSettings): string => nodes.map(({ name }) => name).join(', ');
  const linksOf = ({ nodes }: LocalSettings): unknown =>
    nodes.flatMap(({ name, links }) => (before.nodes.some((node) => node.name === name) ? [links] : []));
  const own = after.nodes.find(({ name }) => name === after.self);
  const told = [
    ...(namesOf(before) === namesOf(after) ? [] : [`The nodes are ${namesOf(after)} now.`]),
    ...(isDeepStrictEqual(linksOf(before), linksOf(after))
      ? []
      : [`The links are changed; this node's are ${own?.links.join(' and ')}.`]),
  ];
  return told.length > 0 ? told : ['The rules of the quorum are changed.'];
}

const hex = (key: Uint8Array): string => Buffer.from(key).toString('hex');
