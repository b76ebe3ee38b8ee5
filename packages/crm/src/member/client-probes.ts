/** Keeps the results of this node's client probes: reports them to the other members, and measures outages with them. */

import { isSameProbe, serviceLayout } from '@nyx/config';
import type { Effects } from '../effects.ts';
import type { ProbeChange } from '../ports.ts';
import type { Replica } from '../replicated/replica.ts';
import { LONG_SILENCE_MS } from '../replicated/state/probe-results.ts';
import { instancesOfTops } from '../scheduling/avoided-nodes.ts';

/** More than one incident of a flapping service produces. */
const GAPS_MAX = 100;
const SILENCE_TIMER = 'client-probes/silence/';

interface Probe {
  last: ProbeChange;
  /** The monotonic time of the first response. Earlier outages were not measured. */
  firstAnswerMs: number | null;
  gaps: readonly { readonly untilMs: number; readonly silentMs: number }[];
}

export class ClientProbes {
  readonly #self: string;
  readonly #replica: Replica;
  readonly #probes = new Map<string, Probe>();
  /** The services that are silent and not being started, and whether that has lasted. */
  #silences = new Map<string, boolean>();
  #sent = '';

  constructor(self: string, replica: Replica) {
    this.#self = self;
    this.#replica = replica;
  }

  take(change: ProbeChange, nowMs: number): void {
    const { service, isAnswered, silentMs } = change;
    const known = this.#probes.get(service);
    const probe = known && isSameProbe(known.last, change) ? known : { last: change, firstAnswerMs: null, gaps: [] };
    const wasAnswered = probe === known && known.last.isAnswered;
    this.#probes.set(service, probe);
    probe.last = change;
    if (!isAnswered || wasAnswered) return;
    if (probe.firstAnswerMs === null) probe.firstAnswerMs = nowMs;
    else probe.gaps = [...probe.gaps, { untilMs: nowMs, silentMs }].slice(-GAPS_MAX);
  }

  /**
   * Returns the total length of the gaps in the service's responses that ended after the monotonic time `sinceMs`.
   * Returns `null` if this node has not had responses both before that time and now.
   */
  silenceSince(service: string, sinceMs: number): number | null {
    const probe = this.#current(service);
    if (!probe?.last.isAnswered || probe.firstAnswerMs === null || probe.firstAnswerMs > sinceMs) return null;
    return probe.gaps.reduce((sum, { untilMs, silentMs }) => sum + (untilMs >= sinceMs ? silentMs : 0), 0);
  }

  /** Corrects this node's recorded results after every step. A report that is in transit is not repeated in its epoch. */
  follow(effects: Effects): void {
    const { inSync, state, epoch } = this.#replica;
    if (!inSync || (this.#probes.size === 0 && state.probes.length === 0)) return;
    const having = (isAnswered: boolean): string[] =>
      [...this.#probes.keys()].filter((service) => this.#current(service)?.last.isAnswered === isAnswered);
    const [answered, silent] = [having(true), having(false)];
    const longSilent = this.#followSilences(silent, effects);
    const recorded = state.probes.find(({ node }) => node === this.#self) ?? {
      answered: [],
      silent: [],
      longSilent: [],
    };
    const results = `${answered} ${silent} ${longSilent}`;
    const isRecorded = `${recorded.answered} ${recorded.silent} ${recorded.longSilent}` === results;
    const report = isRecorded ? '' : `${epoch} ${results}`;
    if (report !== '' && report !== this.#sent) effects.send.push({ type: 'probed', answered, silent, longSilent });
    this.#sent = report;
  }

  /** The last result of each configured probe that has one. */
  get results(): readonly ProbeChange[] {
    return [...this.#probes.keys()].flatMap((service) => this.#current(service)?.last ?? []);
  }

  takeTimer(id: string): void {
    for (const service of this.#silences.keys()) if (id === SILENCE_TIMER + service) this.#silences.set(service, true);
  }

  /** Returns the services whose silence has lasted. */
  #followSilences(silent: readonly string[], effects: Effects): readonly string[] {
    const before = this.#silences;
    const services = silent.filter((service) => !this.#isStarting(service));
    this.#silences = new Map(services.map((service) => [service, before.get(service) ?? false]));
    for (const service of services.filter((each) => !before.has(each)))
      effects.timers.push({ type: 'arm', id: SILENCE_TIMER + service, delayMs: LONG_SILENCE_MS });
    return services.filter((service) => before.get(service));
  }

  #isStarting(service: string): boolean {
    const { state, configuration } = this.#replica;
    if (!configuration) return false;
    const parts = serviceLayout(configuration).services.find(({ id }) => id === service)?.parts ?? [];
    return instancesOfTops({ state, configuration }, parts).some((each) =>
      ['starting', 'promoting'].includes(each.state),
    );
  }

  /** The result of an address that is no longer configured says nothing about the service. */
  #current(service: string): Probe | undefined {
    const probe = this.#probes.get(service);
    const configured = this.#replica.configuration?.clients.find((each) => each.service === service);
    return probe && configured && isSameProbe(probe.last, configured) ? probe : undefined;
  }
}
