/** Monitors the network interfaces of the heartbeat links, to detect that this node itself has lost all links. */

import { t } from '@nyx/foundation';
import { describeInterfaceFault, type InterfaceFault, interfaceFault, type OwnInterface } from './own-interfaces.ts';

export class LinkInterfaces {
  readonly #addresses: readonly string[];
  /** For each link address, the interface on which it was last seen. */
  readonly #names = new Map<string, string>();

  constructor(addresses: readonly string[]) {
    this.#addresses = addresses;
  }

  /**
   * Describes the failure if all link interfaces are down, and otherwise returns `null`. `isOwn` is true if the fault
   * is certainly local. Loss of carrier is not: a direct cable also loses carrier when the peer dies.
   */
  failure(interfaces: readonly OwnInterface[]): { readonly reason: string; readonly isOwn: boolean } | null {
    for (const address of this.#addresses) {
      const own = interfaces.find(({ addresses }) => addresses.some((each) => each.address === address));
      if (own) this.#names.set(address, own.name);
    }
    const names = [...new Set(this.#names.values())];
    const faults = names.flatMap((name): readonly (readonly [string, InterfaceFault])[] => {
      const fault = interfaceFault(name);
      return fault === null ? [] : [[name, fault]];
    });
    if (faults.length === 0 || faults.length < names.length) return null;
    const isOwn = faults.every(([, fault]) => fault !== 'no-carrier');
    const details = faults.map(([name, fault]) => describeInterfaceFault(name, fault));
    return { reason: t`all heartbeat links are down: ${details.join(', ')}`, isOwn };
  }
}
