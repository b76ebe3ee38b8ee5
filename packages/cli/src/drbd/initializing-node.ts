/**
 * Decides which host initializes a new DRBD volume. Until the initial synchronization ends, the volume can be promoted
 * only there, so the service must be able to run there too.
 */
import type { ApiClient } from '@nyx/api/client';
import { placedPrimitive, readConfiguration, serviceLayout, topLevelOf } from '@nyx/config';
import { assert } from '@nyx/foundation';

/** Whether `peer` could run more of `service`, with its dependents and their volumes, than `self`. Never true for both nodes. */
export async function isPeerBetter(
  api: Pick<ApiClient, 'whatIf'>,
  document: string,
  service: string,
  { self, peer }: { readonly self: string; readonly peer: string },
): Promise<boolean> {
  const read = readConfiguration(document, 'the current configuration');
  assert(read.ok, 'the current configuration must be valid');
  const placed = placedPrimitive(read.configuration, service);
  const top = placed ? topLevelOf(placed) : service;
  const { services, members } = serviceLayout(read.configuration);
  const parts = services.flatMap(({ parts }) => (parts.includes(top) ? parts : []));
  const related = new Set<string>(
    parts.flatMap((part) => members.get(part) ?? []).map(({ primitive }) => primitive.id),
  );
  const countAlone = async (node: string, other: string): Promise<number> => {
    const { placements } = await api.whatIf([`node ${other} standby`]);
    const places = placements.flatMap(({ resource, after }) => (related.has(resource) ? after : []));
    return places.filter((place) => place.node === node && place.role !== 'Unpromoted').length;
  };
  return (await countAlone(peer, self)) > (await countAlone(self, peer));
}
