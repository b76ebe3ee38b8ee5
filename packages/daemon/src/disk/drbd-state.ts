/**
 * Reads what `drbdsetup events2 --now --statistics` prints, of DRBD 8.4 and 9: a line for each object, with `key:value` words.
 * Its manual page describes them.
 */
import type { ReplicatedCopy } from '@nyx/crm';

type Words = ReadonlyMap<string, string>;

/** Something that DRBD has, with what it says of it. */
export interface DrbdObject {
  readonly kind: 'resource' | 'device' | 'connection' | 'peer-device';
  readonly words: Words;
}

/** From worst to best, as far as a person must know: a resource of several volumes is as good as its worst one. */
const DISKS = ['Diskless', 'Failed', 'Inconsistent', 'Outdated', 'DUnknown', 'Attaching', 'Negotiating', 'Consistent'];
const CONNECTIONS = ['StandAlone', 'Disconnecting', 'Unconnected'];

const worst = (order: readonly string[], states: readonly string[], best: string): string =>
  order.find((state) => states.includes(state)) ?? states.find((state) => state !== best) ?? best;

/** The object's words. An event number, which some versions print first, is none of them. */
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

/**
 * The copies that this host has, by the names of their resources in DRBD. What is not understood is left out, and so is a resource that DRBD is still
 * being told of, without a disk or a peer, or of which this host is a client that is meant to have no disk.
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
      const done = peerDevices.flatMap((each) => numberOf(each, 'done'));
      const missing = peerDevices.flatMap((each) => numberOf(each, 'out-of-sync'));
      return {
        name,
        disk: worst(DISKS, states(of('device', name), 'disk'), 'UpToDate'),
        connection: worst(CONNECTIONS, states(of('connection', name), 'connection'), 'Connected'),
        donePercent: done.length === 0 ? null : Math.floor(Math.min(...done)),
        differingKib: Math.max(0, ...missing),
        // Where there are further reasons, such as the wish of a person, it is not for the cluster to end.
        ...(states(of('resource', name), 'suspended').includes('fencing') ? { frozen: true } : {}),
      };
    });
}
