/** The record that the witness stores: its text form, and the checks of rule 2. */
import { type Static, Type } from 'typebox';
import { Value } from 'typebox/value';
import type { ClusterState } from '../../replicated/state/cluster-state.ts';
import { type Phrase, phrase } from '../../reporting/phrases.ts';
import { Count, Name, Text } from '../../schema-parts.ts';

const WitnessRecord = Type.Object(
  {
    format: Type.Literal(1),
    /** The cluster's identity. Unlike the cluster key, it never changes. */
    cluster: Text,
    generation: Count,
    members: Type.Array(Name, { minItems: 1, maxItems: 2 }),
    /** Makes each text unique, because some stores derive the version from the content. */
    nonce: Text,
  },
  { additionalProperties: false },
);
type WitnessRecord = Static<typeof WitnessRecord>;

/** The result of reading the record. */
export interface Reading {
  /** The store's version, which a swap must name. `null` if there is no record. */
  readonly version: string | null;
  /** The generation that the next record must have. */
  readonly nextGeneration: number;
  /** The nodes that may win. Empty if the record is unusable. */
  readonly members: readonly string[];
  readonly problem: Phrase | null;
  /** A record of another cluster is never overwritten. */
  readonly isForeign: boolean;
}

const clusterOf = ({ arbitration }: ClusterState): string => arbitration?.cluster ?? '';

/** The name of the cluster's record in the store. */
export const recordKey = (state: ClusterState): string => `nyx-${clusterOf(state).slice(0, 16)}`;

export const recordText = (state: ClusterState, fields: Omit<WitnessRecord, 'format' | 'cluster'>): string =>
  JSON.stringify({ format: 1, cluster: clusterOf(state), ...fields } satisfies WitnessRecord);

function parse(text: string): WitnessRecord | null {
  try {
    const value: unknown = JSON.parse(text);
    return Value.Check(WitnessRecord, value) && Number.isSafeInteger(value.generation + 1) ? value : null;
  } catch {
    return null;
  }
}

/** Interprets what the store returned. Never throws. */
export function readRecord(
  state: ClusterState,
  stored: { readonly text: string; readonly version: string } | null,
): Reading {
  const known = state.arbitration?.generation ?? 0;
  const unusable = { version: stored?.version ?? null, nextGeneration: known + 1, members: [], isForeign: false };
  const record = stored && parse(stored.text);
  if (!record) return { ...unusable, problem: phrase(stored ? 'record-corrupt' : 'record-missing') };
  if (record.cluster !== clusterOf(state))
    return { ...unusable, isForeign: true, problem: phrase('record-foreign', { key: recordKey(state) }) };
  if (record.generation < known)
    return { ...unusable, problem: phrase('record-outdated', { found: record.generation, known }) };
  return { ...unusable, nextGeneration: record.generation + 1, members: record.members, problem: null };
}
