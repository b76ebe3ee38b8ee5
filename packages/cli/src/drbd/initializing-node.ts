/**
 * Decides which host initializes a new DRBD volume. Until the initial synchronization ends, the volume can be promoted
 * only there, so the service must be able to run there too.
 */
import type { ApiClient } from '@nyx/api/client';
import { placedPrimitive, readConfiguration, serviceLayout, topLevelOf } from '@nyx/config';
import type { Simulation } from '@nyx/contract';
import { assert } from '@nyx/foundation';

type SimulatedResource = Simulation['before']['resources'][number];

/** Counts the instances that are started or promoted on the node. */
function countServing(resources: readonly SimulatedResource[], node: string): number {
  return resources.reduce((sum, resource) => {
    const [instances, parts] = resource.kind === 'primitive' ? [[resource], []] : [resource.instances, resource.parts];
    const serving = instances.filter(
      ({ role, nodes }) => ['Started', 'Promoted'].includes(role) && nodes.includes(node),
    );
    return sum + serving.length + countServing(parts, node);
  }, 0);
}

/** Whether `peer` could run more of `service`, with its dependents and their volumes, than `self`. Never true for both nodes. */
export async function isPeerBetter(
  api: Pick<ApiClient, 'simulate'>,
  document: string,
  service: string,
  { self, peer }: { readonly self: string; readonly peer: string },
): Promise<boolean> {
  const read = readConfiguration(document, 'the current configuration');
  assert(read.ok, 'the current configuration must be valid');
  const placed = placedPrimitive(read.configuration, service);
  const top = placed ? topLevelOf(placed) : service;
  const { services } = serviceLayout(read.configuration);
  const related = services.flatMap(({ parts }) => (parts.includes(top) ? parts : []));
  const countAlone = async (node: string, other: string): Promise<number> => {
    const { after } = await api.simulate({
      assume: [`node ${other} standby`],
      failures: [],
      fencingFails: [],
      run: true,
    });
    return countServing(after?.resources.filter(({ id }) => related.includes(id)) ?? [], node);
  };
  return (await countAlone(peer, self)) > (await countAlone(self, peer));
}
