/** The record that the witness stores: its text form, and the checks of rule 2. */
import { hasNewerFormat } from '@nyx/foundation';
import { type Static, Type } from 'typebox';
import { Value } from 'typebox/value';
import { type ClusterState, findNode } from '../../replicated/state/cluster-state.ts';
import { type Phrase, phrase } from '../../reporting/phrases.ts';
import { Count, Name, Table, Text, TextOrNull } from '../../schema-parts.ts';

const FORMAT = 1;

const WitnessRecord = Type.Object(
  {
    format: Type.Literal(FORMAT),
    /** The cluster's identity. Unlike the cluster key, it never changes. */
    cluster: Text,
    generation: Count,
    /** A generation that the disk of every member has stored. A disk that knows only an earlier one is an old copy. */
    floor: Count,
    members: Type.Array(Name, { minItems: 1, maxItems: 2 }),
    /** The installation of each member. Another host with the same node name is no member. */
    installations: Table(TextOrNull),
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
  /** The highest generation that the record or this node knows. The next record must have the one after it. */
  readonly generation: number;
  /** Whether the record has a generation that this node has not seen. */
  readonly isNewer: boolean;
  /** The nodes that may win. Empty if the record is unusable. */
  readonly members: readonly string[];
  readonly problem: Phrase | null;
  /** A record of another cluster, or in the format of a later release, is never overwritten. */
  readonly isForeign: boolean;
}

const clusterOf = ({ arbitration }: ClusterState): string => arbitration?.cluster ?? '';

/** The name of the cluster's record in the store. */
export const recordKey = (state: ClusterState): string => `nyx-${clusterOf(state).slice(0, 16)}`;

const installationOf = (state: ClusterState, name: string): string | null =>
  findNode(state, name)?.installation ?? null;

export function recordText(
  state: ClusterState,
  fields: Pick<WitnessRecord, 'generation' | 'floor' | 'members' | 'nonce'>,
): string {
  const installations = Object.fromEntries(fields.members.map((name) => [name, installationOf(state, name)]));
  return JSON.stringify({
    format: FORMAT,
    cluster: clusterOf(state),
    ...fields,
    installations,
  } satisfies WitnessRecord);
}

function parse(text: string): WitnessRecord | null {
  try {
    const value: unknown = JSON.parse(text);
    return Value.Check(WitnessRecord, value) && Number.isSafeInteger(value.generation + 1) ? value : null;
  } catch {
    return null;
  }
}

/** Interprets what the store returned to the node `self`. Never throws. */
export function readRecord(
  state: ClusterState,
  self: string,
  stored: { readonly text: string; readonly version: string } | null,
): Reading {
  const known = state.arbitration?.generation ?? 0;
  const unusable = {
    version: stored?.version ?? null,
    generation: known,
    isNewer: false,
    members: [],
    isForeign: false,
  };
  if (stored && hasNewerFormat(stored.text, FORMAT))
    return { ...unusable, isForeign: true, problem: phrase('record-newer', { key: recordKey(state) }) };
  const record = stored && parse(stored.text);
  if (!record) return { ...unusable, problem: phrase(stored ? 'record-corrupt' : 'record-missing') };
  if (record.cluster !== clusterOf(state))
    return { ...unusable, isForeign: true, problem: phrase('record-foreign', { key: recordKey(state) }) };
  if (record.generation < known) return { ...unusable, problem: phrase('record-outdated') };
  const found = { ...unusable, generation: record.generation, isNewer: record.generation > known };
  const members = record.members.filter((name) => record.installations[name] === installationOf(state, name));
  if (!record.members.includes(self)) return { ...found, members, problem: null };
  if (!members.includes(self)) return { ...found, problem: phrase('installation-replaced') };
  if (record.floor > known) return { ...found, problem: phrase('disk-outdated') };
  return { ...found, members, problem: null };
}
