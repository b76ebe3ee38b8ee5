/** Finds the floating addresses that cannot start on this host, because their interface is administratively down. */
import type { NeededInterface } from '@nyx/config';
import type { HostFacts } from '../core/facts.ts';
import { type ListedInterface, networkOf } from './host-networks.ts';

/** A missing interface is not reported, because another resource may create it. */
export const downInterfaces = (
  needed: readonly NeededInterface[],
  interfaces: readonly ListedInterface[],
): HostFacts['downInterfaces'] =>
  needed.flatMap(({ resource, address, interfaceName }) => {
    const candidates = interfaces.filter(({ ifname, addr_info }) =>
      interfaceName === null
        ? addr_info.some(
            ({ local = '', prefixlen = 0 }) => networkOf(local, prefixlen) === networkOf(address, prefixlen),
          )
        : ifname === interfaceName,
    );
    const [first] = candidates;
    return first && !candidates.some(({ flags }) => flags.includes('UP')) ? { resource, name: first.ifname } : [];
  });
