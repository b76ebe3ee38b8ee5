/** Polls the cluster's services as a client would, and reports when they cease to answer and answer again. */

import { isExpectedStatus, isSameProbe, type ServiceAddress } from '@nyx/config';
import type { ClientPort, ProbeListener } from '@nyx/crm';
import { type ServiceWatch, serviceAddress, watchService } from '@nyx/foundation/service';

const ASK_EVERY_MS = 500;

interface Watched extends ServiceAddress {
  readonly watch: ServiceWatch;
}

export class ClientWatch implements ClientPort {
  #listener: ProbeListener | null = null;
  #watched: readonly Watched[] = [];

  watch(probes: readonly ServiceAddress[]): void {
    for (const each of this.#watched) if (!probes.some((other) => isSameProbe(each, other))) each.watch.end();
    this.#watched = probes.flatMap((probe) => {
      const known = this.#watched.find((each) => isSameProbe(each, probe));
      if (known) return known;
      const url = serviceAddress(probe.address);
      if (url === null) return [];
      const watch = watchService(url, ASK_EVERY_MS, {
        isExpected: (status) => isExpectedStatus(probe, status),
        recoveredMs: () => this.#listener?.recoveredMs(probe.service) ?? null,
        onChange: (report) => this.#listener?.onChange({ ...probe, ...report }),
      });
      return { ...probe, watch };
    });
  }

  listen(listener: ProbeListener): void {
    this.#listener = listener;
  }
}
