/**
 * Parses the output of `drbdsetup events2 --now --statistics` for DRBD 8.4 and 9: one line per object, with `key:value`
 * fields. See drbdsetup(8).
 */
import type { ReplicatedCopy } from '@nyx/crm';

type Words = ReadonlyMap<string, string>;

/** A DRBD object and the `key:value` fields reported for it. */
export interface DrbdObject {
  readonly kind: 'resource' | 'device' | 'connection' | 'peer-device';
  readonly words: Words;
}

/** Disk states from worst to best. A resource with several volumes is reported with its worst state. */
const DISKS = ['Diskless', 'Failed', 'Inconsistent', 'Outdated', 'DUnknown', 'Attaching', 'Negotiating', 'Consistent'];
const CONNECTIONS = ['StandAlone', 'Disconnecting', 'Unconnected'];

const worst = (order: readonly string[], states: readonly string[], best: string): string =>
  order.find((state) => states.includes(state)) ?? states.find((state) => state !== best) ?? best;

/** Parses one line, skipping the event number that some DRBD versions print first. */
function objectIn(line: string): DrbdObject | null {
  const [, kind, rest] = /(?:^|\s)exists (resource|device|connection|peer-device) (.*)$/.exec(line) ?? [];
  if (kind === undefined || rest === undefined) return null;
  const pairs = rest.split(/\s+/).map((word): [string, string] => {
    const end = word.indexOf(':');
    return [word.slice(0, end), word.slice(end + 1)];
  });
  return { kind: kind as DrbdObject['kind'], words: new Map(pairs) };
}

export const drbdObjects = (text: string): readonly DrbdObject[] =>
  text.split('\n').flatMap((line) => objectIn(line) ?? []);

const numberOf = (words: Words, key: string): number[] => {
  const value = Number(words.get(key) ?? Number.NaN);
  return Number.isFinite(value) ? [value] : [];
};

/** Returns the disk state of the best peer. A peer is as good as its worst volume. */
function bestPeerDisk(peerDevices: readonly Words[]): string {
  const peers = Map.groupBy(
    peerDevices.filter((each) => each.get('peer-client') !== 'yes'),
    (each) => each.get('conn-name'),
  );
  const disks = [...peers.values()].map((volumes) =>
    worst(
      DISKS,
      volumes.map((each) => each.get('peer-disk') ?? 'DUnknown'),
      'UpToDate',
    ),
  );
  return [...DISKS, 'UpToDate'].findLast((state) => disks.includes(state)) ?? 'DUnknown';
}

/** The replication states of a resynchronization, from the exchange of the bitmaps on. */
const SYNCHRONIZING = /^(StartingSync|WFBitMap|WFSyncUUID|Sync|PausedSync)/;

const total = (all: readonly Words[], key: string): number =>
  all.flatMap((each) => numberOf(each, key)).reduce((sum, value) => sum + value, 0);

/**
 * Returns the share of the data that the peer furthest behind has in common with this host, or `null` unless a
 * resynchronization runs. DRBD 8.4 prints no progress of its own.
 */
function donePercentOf(devices: readonly Words[], peerDevices: readonly Words[]): number | null {
  const synchronizing = peerDevices.filter((each) => SYNCHRONIZING.test(each.get('replication') ?? ''));
  if (synchronizing.length === 0) return null;
  const peers = Map.groupBy(synchronizing, (each) => each.get('conn-name'));
  const missingKib = Math.max(...[...peers.values()].map((volumes) => total(volumes, 'out-of-sync')));
  const sizeKib = total(devices, 'size');
  return missingKib >= sizeKib ? 0 : Math.floor((100 * (sizeKib - missingKib)) / sizeKib);
}

/**
 * Returns the state of each DRBD resource on this host. Skips unparsable lines, resources that are still being
 * configured (no disk or no peer yet), and resources for which this host is an intentionally diskless client.
 */
export function parseDrbdState(text: string): readonly ReplicatedCopy[] {
  const objects = drbdObjects(text);
  const of = (kind: DrbdObject['kind'], name: string): readonly Words[] =>
    objects.filter((object) => object.kind === kind && object.words.get('name') === name).map(({ words }) => words);
  const states = (all: readonly Words[], key: string): readonly string[] => all.flatMap((each) => each.get(key) ?? []);
  return objects
    .filter(({ kind }) => kind === 'resource')
    .flatMap(({ words }) => words.get('name') ?? [])
    .filter((name) => of('device', name).length > 0 && of('connection', name).length > 0)
    .filter((name) => !states(of('device', name), 'client').includes('yes'))
    .map((name) => {
      const peerDevices = of('peer-device', name);
      const replication = states(peerDevices, 'replication');
      const missing = peerDevices.flatMap((each) => numberOf(each, 'out-of-sync'));
      const peerDisk = bestPeerDisk(peerDevices);
      return {
        name,
        disk: worst(DISKS, states(of('device', name), 'disk'), 'UpToDate'),
        ...(peerDisk === 'DUnknown' ? {} : { peerDisk }),
        ...(states(of('resource', name), 'role').includes('Primary') ? { primary: true } : {}),
        connection: worst(CONNECTIONS, states(of('connection', name), 'connection'), 'Connected'),
        donePercent: donePercentOf(of('device', name), peerDevices),
        ...(replication.some((state) => state.startsWith('PausedSync')) ? { paused: true } : {}),
        ...(replication.some((state) => state.startsWith('Verify')) ? { verifying: true } : {}),
        differingKib: Math.max(0, ...missing),
        // Report the DRBD resource as frozen only if fencing is the sole reason for its suspended I/O. The cluster must
        // not resume I/O that is also suspended for another reason, for example by an operator.
        ...(states(of('resource', name), 'suspended').includes('fencing') ? { frozen: true } : {}),
      };
    });
}
