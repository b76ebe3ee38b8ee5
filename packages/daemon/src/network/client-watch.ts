/** Polls the cluster's services as a client would, and reports when they cease to answer and answer again. */

import type { ServiceAddress } from '@nyx/config';
import type { ClientPort, ProbeChange } from '@nyx/crm';
import { type ServiceWatch, serviceAddress, watchService } from '@nyx/foundation/service';

const ASK_EVERY_MS = 500;

interface Watched extends ServiceAddress {
  readonly watch: ServiceWatch;
}

export class ClientWatch implements ClientPort {
  readonly #listeners = new Set<(change: ProbeChange) => void>();
  #watched: readonly Watched[] = [];

  watch(addresses: readonly ServiceAddress[]): void {
    const isSame = (one: ServiceAddress, other: ServiceAddress): boolean =>
      one.service === other.service && one.address === other.address;
    for (const each of this.#watched) if (!addresses.some((other) => isSame(each, other))) each.watch.end();
    this.#watched = addresses.flatMap(({ service, address }) => {
      const known = this.#watched.find((each) => isSame(each, { service, address }));
      if (known) return known;
      const url = serviceAddress(address);
      if (url === null) return [];
      const tell = (isAnswered: boolean, silentMs: number): void => {
        for (const listener of this.#listeners) listener({ service, address, isAnswered, silentMs });
      };
      return { service, address, watch: watchService(url, ASK_EVERY_MS, tell) };
    });
  }

  onChange(listener: (change: ProbeChange) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}
