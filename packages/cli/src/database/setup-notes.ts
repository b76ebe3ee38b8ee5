/**
 * Chooses the host whose data becomes a new database. Each host says what it has in a node attribute, which stays in
 * the configuration until the copy has been ordered, so that either host can finish or resume the setup.
 */
import type { ClusterConfiguration, DocumentEdit } from '@nyx/config';
import { UsageError } from '../arguments/usage-error.ts';

/** In the order in which they qualify as the source. `overwrite` is user data that the operator has given up. */
const CONTENTS = ['empty', 'overwrite', 'data'] as const;

export interface SetupNote {
  readonly node: string;
  readonly content: (typeof CONTENTS)[number];
  /** What must be equal on both hosts, such as `redis 7.0 at 192.168.2.235`. */
  readonly database: string;
}

const attributeOf = (name: string): string => `${name}-setup`;

export function readNotes({ nodes }: ClusterConfiguration, name: string): SetupNote[] {
  return nodes.flatMap(({ name: node, attributes }) => {
    const [word, ...rest] = String(attributes[attributeOf(name)]).split(', ');
    const content = CONTENTS.find((each) => each === word);
    return content ? [{ node, content, database: rest.join(', ') }] : [];
  });
}

export const noteEdit = (name: string, { node, content, database }: SetupNote): DocumentEdit => ({
  type: 'set',
  path: ['nodes', node, 'attributes', attributeOf(name)],
  text: JSON.stringify(`${content}, ${database}`),
});

export const noteRemovals = ({ nodes }: ClusterConfiguration, name: string): DocumentEdit[] =>
  nodes
    .filter(({ attributes }) => attributeOf(name) in attributes)
    .map(({ name: node, attributes }) => ({
      type: 'remove',
      path: ['nodes', node, 'attributes', ...(Object.keys(attributes).length > 1 ? [attributeOf(name)] : [])],
    }));

/**
 * Returns the node whose data is kept. Throws if the notes do not fit together. Of two empty hosts, the peer is chosen,
 * because its note is older, and it may have got data since.
 */
export function sourceOf(own: SetupNote, peer: SetupNote): string {
  if (own.database !== peer.database)
    throw new UsageError(
      `${peer.node} is prepared for ${peer.database}, but this would be ${own.database}.`,
      'Install the same release on both hosts, and run the same command on both.',
    );
  if (own.content === 'data' && peer.content === 'data')
    throw new UsageError(
      `Both ${own.node} and ${peer.node} have user data, and only one copy can be kept.`,
      'Repeat the command with --overwrite on the host whose data you give up.',
    );
  if (own.content === 'overwrite' && peer.content === 'overwrite')
    throw new UsageError(
      `--overwrite was also given on ${peer.node}, so neither copy would be kept.`,
      'Repeat the command without --overwrite on the host whose data you keep.',
    );
  return CONTENTS.indexOf(own.content) > CONTENTS.indexOf(peer.content) ? own.node : peer.node;
}
