/**
 * The versions of a secret: which of two wins, whether they were made concurrently, and which values a peer needs.
 *
 * A version is a hybrid logical timestamp (Kulkarni et al., 2014), so it exceeds every version that its author knew, whatever
 * the clocks show. The clocks only choose between changes whose authors did not know of each other. A version vector detects
 * that case, so that the losing change does not vanish silently.
 */
import { type Static, Type } from 'typebox';

const TIME_DIGITS = 15;

export const SecretVersion = Type.Object({
  name: Type.String({ pattern: '^[A-Za-z_][\\w.-]*$' }),
  /** The timestamp and a random part. The greater text wins. Empty if no command has set or removed the secret. */
  version: Type.String({ pattern: `^(\\d{${TIME_DIGITS}}-[0-9a-f]+)?$` }),
  isRemoved: Type.Boolean(),
  /** By node ID, the timestamp of that node's last change that this version has replaced or is. */
  seen: Type.Record(Type.String(), Type.Number()),
  /** It has replaced a change of which its author did not know. */
  isContested: Type.Boolean(),
});
export type SecretVersion = Static<typeof SecretVersion>;

/** What a node has of a secret. `outdated`: it has not applied this version. `manual`: the file was written or deleted by hand. */
export const SecretEntry = Type.Object({
  ...SecretVersion.properties,
  state: Type.Enum(['current', 'outdated', 'manual']),
});
export type SecretEntry = Static<typeof SecretEntry>;

export const noVersion = (name: string): SecretVersion => ({
  name,
  version: '',
  isRemoved: false,
  seen: {},
  isContested: false,
});

/** The time of the change in milliseconds since 1970, or 0 if there is no version. */
export const changedAtMs = ({ version }: SecretVersion): number => Number(version.slice(0, TIME_DIGITS));

export interface Author {
  readonly node: number;
  readonly epochMs: number;
  /** Random hexadecimal digits, which order changes with the same timestamp. */
  readonly nonce: string;
}

export function nextVersion(known: SecretVersion, isRemoved: boolean, { node, epochMs, nonce }: Author): SecretVersion {
  const atMs = Math.max(Math.floor(epochMs), changedAtMs(known) + 1);
  const version = `${String(atMs).padStart(TIME_DIGITS, '0')}-${nonce}`;
  return { name: known.name, version, isRemoved, seen: { ...known.seen, [node]: atMs }, isContested: false };
}

/** Nodes that merge the same versions get the same result, in any order and however often. */
export function mergeVersions(own: SecretVersion, other: SecretVersion): SecretVersion {
  const [winner, loser] = own.version >= other.version ? [own, other] : [other, own];
  const unseen = Object.entries(loser.seen).filter(([node, atMs]) => atMs > (winner.seen[node] ?? 0));
  const { name, version, isRemoved } = winner;
  const seen = { ...winner.seen, ...Object.fromEntries(unseen) };
  return { name, version, isRemoved, seen, isContested: winner.isContested || unseen.length > 0 };
}

/** Whether a node with these entries has applied `wanted` or a later version. Any file counts if there is no version. */
export const hasVersion = (entries: readonly SecretEntry[], wanted: SecretVersion): boolean =>
  entries.some(
    ({ name, version, state }) =>
      name === wanted.name && version >= wanted.version && (state === 'current' || wanted.version === ''),
  );

/** Returns the secrets whose values this node sends to a peer. `own` must include the versions of `theirs`. */
export function valuesFor(own: readonly SecretEntry[], theirs: readonly SecretEntry[]): string[] {
  const applied = new Map(theirs.map(({ name, version, state }) => [name, state === 'outdated' ? '' : version]));
  return own.flatMap(({ name, version, isRemoved, state }) =>
    state === 'current' && !isRemoved && applied.get(name) !== version ? name : [],
  );
}
