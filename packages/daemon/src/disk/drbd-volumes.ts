/** Parses DRBD volumes and their counters from the output of `drbdsetup events2 --now --statistics`. */
import type { ReplicatedVolume, ReplicationCounters } from '@nyx/contract';
import { type DrbdObject, drbdObjects } from './drbd-state.ts';

const counters = ({ words }: DrbdObject): ReplicationCounters =>
  Object.fromEntries(
    [...words].flatMap(([name, text]) => {
      const value = text === '' ? Number.NaN : Number(text);
      return Number.isFinite(value) ? [[name, value]] : [];
    }),
  );

/** Returns the volumes of the DRBD resources listed in `names`. */
export function parseDrbdVolumes(text: string, names: readonly string[]): readonly ReplicatedVolume[] {
  const objects = drbdObjects(text);
  const word = (object: DrbdObject | undefined, key: string): string => object?.words.get(key) ?? '';
  const alike = (kind: DrbdObject['kind'], like: DrbdObject, ...keys: readonly string[]): readonly DrbdObject[] =>
    objects.filter((each) => each.kind === kind && keys.every((key) => word(each, key) === word(like, key)));
  return objects
    .filter((object) => object.kind === 'device' && names.includes(word(object, 'name')))
    .map((device) => ({
      resource: word(device, 'name'),
      volume: word(device, 'volume'),
      role: word(alike('resource', device, 'name')[0], 'role'),
      disk: word(device, 'disk'),
      quorate: device.words.has('quorum') ? word(device, 'quorum') === 'yes' : null,
      counters: counters(device),
      copies: alike('peer-device', device, 'name', 'volume').map((copy) => ({
        nodeId: word(copy, 'peer-node-id'),
        role: word(alike('connection', copy, 'name', 'peer-node-id')[0], 'role'),
        disk: word(copy, 'peer-disk'),
        counters: counters(copy),
      })),
    }));
}
