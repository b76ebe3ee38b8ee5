/** Carries out the core's requests to the witness's store and to the watchdog, and answers each one exactly once. */

import type { WitnessLocation } from '@nyx/config';
import { errorMessage, isNyxError, withoutPeriod } from '@nyx/foundation';
import type { RingClient } from '@nyx/membership/client';
import type { InputBody, WitnessAnswer, WitnessRequest, WitnessWork } from '../effects.ts';
import type { OpenWitnessPort, ResolveSecret, WitnessPort } from '../ports.ts';

type StoreWork = Extract<WitnessWork, { readonly location: WitnessLocation }>;

/** While the witness is being replaced, the core uses both the old and the new one. */
const CLIENTS_MAX = 2;

export interface WitnessRunnerPorts {
  readonly openWitness: OpenWitnessPort;
  readonly resolveSecret: ResolveSecret;
}

type Ports = WitnessRunnerPorts & { readonly ring: RingClient };

export class WitnessRunner {
  readonly #ports: Ports;
  readonly #feed: (input: InputBody) => void;
  /** By location and credentials, least recently used first. */
  readonly #clients = new Map<string, Promise<WitnessPort>>();

  constructor(ports: Ports, feed: (input: InputBody) => void) {
    this.#ports = ports;
    this.#feed = feed;
  }

  carryOut(work: WitnessWork): void {
    const answering = 'location' in work ? this.#answer(work) : performWatchdogWork(this.#ports.ring, work);
    void answering.then((answer) => this.#feed({ type: 'witness-answer', id: work.id, answer }));
  }

  close(): void {
    this.#keepNewest(0);
  }

  async #answer(work: StoreWork): Promise<WitnessAnswer> {
    try {
      const client = await this.#clientFor(work.location);
      if (work.kind === 'read') return { kind: 'record', stored: await client.read(work.key) };
      if (work.kind === 'swap')
        return { kind: (await client.swap(work.key, work.version, work.text)) ? 'done' : 'conflict' };
      await client.prove(work.key);
      return { kind: 'done' };
    } catch (error) {
      // The reason is embedded in sentences that have their own period.
      if (isNyxError(error)) return { kind: 'failed', reason: withoutPeriod(error.message), remedy: error.remedy };
      return { kind: 'failed', reason: String(error) };
    }
  }

  /** Reads the secret each time, so that a corrected secret takes effect without a restart. */
  async #clientFor(location: WitnessLocation): Promise<WitnessPort> {
    const credentials = location.secret === null ? null : await this.#ports.resolveSecret(location.secret);
    const identity = JSON.stringify([Object.entries(location).sort(), credentials]);
    const client = this.#clients.get(identity) ?? this.#ports.openWitness(location, credentials);
    this.#clients.delete(identity);
    this.#clients.set(identity, client);
    this.#keepNewest(CLIENTS_MAX);
    return client;
  }

  #keepNewest(count: number): void {
    for (const [identity, client] of this.#clients) {
      if (this.#clients.size <= count) return;
      this.#clients.delete(identity);
      client.then((opened) => opened.close()).catch(() => {});
    }
  }
}

type WatchdogWork = Extract<WitnessRequest, { readonly kind: 'arm' | 'disarm' | 'reset' | 'ask-silence' }>;

/** Passes a request to the ring, which operates the device. Never rejects: an error becomes the answer `failed`. */
async function performWatchdogWork(ring: RingClient, work: WatchdogWork): Promise<WitnessAnswer> {
  try {
    switch (work.kind) {
      case 'arm':
        return { kind: 'armed', watchdog: { settings: work.settings, ...(await ring.watchdog.arm(work.settings)) } };
      case 'disarm':
        await ring.watchdog.disarm();
        return { kind: 'done' };
      case 'reset':
        await ring.watchdog.reset(work.isTest);
        return { kind: 'done' };
      case 'ask-silence':
        return { kind: 'silence', silentMs: await ring.watchdog.silentMs(work.peer, work.enforceMs) };
    }
  } catch (error) {
    return { kind: 'failed', reason: errorMessage(error) };
  }
}
