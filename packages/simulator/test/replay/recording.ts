/** The format of a recorded message sequence, and its replay on a replica without the rest of the manager. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import { type ClusterState, cachingEnvironment, type InputBody, Replica, stateDigest } from '@nyx/crm/core';
import { membershipOf } from '../../src/managed/world/production-manager.ts';

/** A group change or a message, as the ring delivered it. */
export type Delivery = Extract<InputBody, { readonly type: 'group' | 'message' }>;

/** Everything that the ring delivered to one manager, from its start to its end. */
export interface Recording {
  /** Names the simulated run and the node. */
  readonly name: string;
  readonly node: string;
  /** The node's own configuration file. */
  readonly document: string;
  readonly initialState: ClusterState;
  readonly deliveries: readonly Delivery[];
  /** The digest of the state after each delivery. */
  readonly digests: readonly string[];
}

const DIRECTORY = join(import.meta.dirname, 'recordings');
const environment = cachingEnvironment();

/** The digest that members compare, shortened because digests do not compress. */
export const digestOf = (state: ClusterState): string => stateDigest(state, environment.digest).slice(0, 6);

/** Returns the recordings of all feature levels. */
export const readRecordings = (): readonly Recording[] =>
  readdirSync(DIRECTORY).flatMap(
    (file) => JSON.parse(brotliDecompressSync(readFileSync(join(DIRECTORY, file))).toString()) as Recording[],
  );

/** Replaces the recordings of this release's feature level, and returns the size of their file in bytes. */
export function writeRecordings(recordings: readonly Recording[]): number {
  const params = {
    [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS,
    [constants.BROTLI_PARAM_QUALITY]: 9,
  };
  const packed = brotliCompressSync(JSON.stringify(recordings), { params });
  writeFileSync(join(DIRECTORY, `level-${environment.featureLevel}.json.br`), packed);
  return packed.length;
}

/**
 * Returns the digest of the state after each delivery, or the reason why the replica has a fault. The replica gets no
 * clock and no local input, so the state must follow from the deliveries alone.
 */
export function replay({ node, document, initialState, deliveries }: Omit<Recording, 'digests'>): readonly string[] {
  const { self } = membershipOf({ name: node, document, poweredSinceMs: 0 }, environment);
  const replica = new Replica(self, environment, structuredClone(initialState));
  return structuredClone(deliveries).map((delivery) => {
    if (delivery.type === 'message') {
      replica.takeMessage({ sender: delivery.sender, epochMs: delivery.sentEpochMs, body: delivery.body });
    } else {
      replica.noteConfiguration(delivery.configuration);
      if (delivery.configuration.kind === 'regular')
        replica.takeMembers(delivery.configuration, { incarnation: 0, absent: [], silentMs: {} });
    }
    // A state with a field that its schema lacks could be neither sent as a snapshot nor loaded again.
    environment.readSnapshot(JSON.stringify({ ...replica.state, journal: replica.state.journal.slice(-1) }));
    return replica.integrity.fault?.reason ?? digestOf(replica.state);
  });
}
