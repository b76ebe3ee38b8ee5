/** Polls the cluster's services as a client would, to measure how long each outage lasts. */

import type { ServiceAddress } from '@nyx/config';
import type { ClientPort } from '@nyx/crm';
import { type ServiceWatch, serviceAddress, watchService } from '@nyx/foundation/service';

const ASK_EVERY_MS = 500;

interface Watched extends ServiceAddress {
  readonly watch: ServiceWatch;
}

export class ClientWatch implements ClientPort {
  readonly #listeners = new Set<(service: string, silentMs: number) => void>();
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
      const tell = (silentMs: number): void => {
        for (const listener of this.#listeners) listener(service, silentMs);
      };
      return { service, address, watch: watchService(url, ASK_EVERY_MS, tell) };
    });
  }

  onSilence(listener: (service: string, silentMs: number) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}
