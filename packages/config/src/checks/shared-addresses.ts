/**
 * Checks that a floating address has no other user. A conflict that the previous configuration has too is only a
 * warning, so that it blocks no start and no unrelated change.
 */
import { t } from '@nyx/foundation';
import { type AddressUse, addressConflicts, addressUses, conflictTest } from '../document/address-conflicts.ts';
import type { Place } from '../document/document-text.ts';
import { quoted } from '../document/text-forms.ts';
import { toConfiguration } from '../document/to-configuration.ts';
import type { ClusterConfiguration } from '../model/cluster-configuration.ts';
import { isAddressAgent } from '../model/floating-addresses.ts';
import { parseAddress } from '../model/ip-address.ts';
import type { DocumentValue } from '../schema/document-schema.ts';
import type { CheckContext } from './check-context.ts';
import { readPrimitives } from './found-resources.ts';

/** Runs only on a document without errors. `readPrevious` returns `null` if there is no valid previous configuration. */
export function checkSharedAddresses(context: CheckContext, readPrevious: () => ClusterConfiguration | null): void {
  const { text, document, places, problems, surroundings } = context;
  const resources = readPrimitives(document).filter(({ primitive }) => isAddressAgent(primitive.agent ?? ''));
  const { addressesOfNodes = new Map<string, readonly string[]>() } = surroundings;
  // Converting a large document is slow.
  if (problems.hasErrors() || resources.length < (addressesOfNodes.size === 0 ? 2 : 1)) return;
  const configuration = toConfiguration(document as DocumentValue);
  const paths = new Map(resources.map(({ path }) => [path[2] === 'group' ? path[3] : path[1], path]));
  const placeOf = ({ resource }: AddressUse): Place => {
    const path = paths.get(resource) ?? [];
    const written = ['ip', 'ipv6addr'].map((name) => [...path, 'parameters', name]).find((each) => places.has(each));
    return written ? places.value(written) : places.key(path);
  };
  const conflicts = addressConflicts(configuration);
  const owned = ownedAddresses(configuration, addressesOfNodes);
  if (conflicts.length + owned.length === 0) return;
  const previous = surroundings.previous === text ? configuration : readPrevious();
  const before = previous ? addressUses(previous) : [];
  const added = previous ? addressConflicts(configuration, conflictTest(previous)) : conflicts;
  const users = new Set(before.map(({ resource, canonical }) => `${resource} ${canonical}`));
  const hadAddress = ({ resource, canonical }: AddressUse): boolean => users.has(`${resource} ${canonical}`);
  for (const { first, second } of added.length > 0 ? added : conflicts) {
    const [holder, other] = hadAddress(second) && !hadAddress(first) ? [second, first] : [first, second];
    if (problems.hasProblemAt(placeOf(other))) continue;
    problems.report(placeOf(other), {
      severity: added.length > 0 ? 'error' : 'warning',
      code: 'NYX_CONFIG_DUPLICATE_ADDRESS',
      message: t`${other.resource} has the floating address ${quoted(other.address)}, which ${holder.resource} has too`,
      remedy: t`Give each resource its own address. If several services need this address, colocate them with one resource that has it.`,
    });
  }
  // A node has the addresses of the resources that it runs, and while Nyx only observes, those of Pacemaker's resources.
  if (configuration.observing || previous?.observing) return;
  const floating = new Set(before.map(({ canonical }) => canonical));
  for (const { use, node } of owned) {
    if (floating.has(use.canonical) || problems.hasProblemAt(placeOf(use))) continue;
    problems.report(placeOf(use), {
      code: 'NYX_CONFIG_DUPLICATE_ADDRESS',
      message: t`${node} already has the address ${quoted(use.address)}, and stopping ${use.resource} would remove it from that node`,
      remedy: t`Choose an address that no host uses. If the cluster is to manage this address, first remove it from the interface and the network configuration of ${node}.`,
    });
  }
}

function ownedAddresses(configuration: ClusterConfiguration, addressesOfNodes: ReadonlyMap<string, readonly string[]>) {
  const owners = new Map(
    [...addressesOfNodes].flatMap(([node, all]) => all.map((each) => [parseAddress(each)?.canonical, node] as const)),
  );
  return addressUses(configuration).flatMap((use) => {
    const node = use.scope === '' ? owners.get(use.canonical) : undefined;
    return node === undefined ? [] : { use, node };
  });
}
