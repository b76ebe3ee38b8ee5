/**
 * Checks that alerts are true, about services and not needlessly duplicated, and that every alert about an outage is
 * followed by a recovery alert once the cluster is healthy.
 */
import { isSupporting, serviceLayout } from '@nyx/config';
import { ALERT_TURN_MS, type AlertEffect, type Effects, type InputBody, reportingOf } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import { ON_ITS_WAY_MS } from '../world/alert-sender.ts';
import { nodesAllowedFor, PAGER } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagerProcess } from '../world/manager-process.ts';
import { Things } from '../world/things.ts';
import type { ManagedChecker } from './checker.ts';

interface Reading {
  readonly atMs: number;
  /** The sender, or `null` if it exited while the alert was on its way. */
  readonly from: ManagerProcess | null;
  readonly event: string;
  readonly seq: number;
}

const isProblem = (subject: string): boolean => subject.startsWith('problem ');

export class AlertsAreTrue implements ManagedChecker {
  readonly property = 'alerts are true and sent once';
  readonly isAboutReporting = true;
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #read = new Map<string, Reading>();
  /** The last alert about each service and problem. */
  readonly #last = new Map<string, Reading>();
  /** When each event was first logged, by its number. */
  readonly #loggedMs = new Map<number, number>();
  readonly #recoveryLoggedMs = new Map<string, number>();
  /** The committed configurations, by the sequence number of their event. */
  readonly #documents = new Map<number, string>();
  /**
   * When any manager last saw the set of managers change. Only such a change can lose the record that an alert was
   * delivered, and so justify a duplicate alert.
   */
  #changedMs = 0;
  /**
   * Resources that were really active or promoted on too many nodes, so that a multiple-active alert about them is
   * true. This happens when a test starts extra copies or a fabric-fenced node keeps running.
   */
  readonly #twice = new Things();
  /** The services of all configurations so far. */
  readonly #services = new Set<string>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onStep(host: ManagedHost, input: InputBody, effects: Effects): void {
    const committed = effects.journal.findLast(({ kind }) => kind === 'configuration');
    if (committed && host.manager) this.#documents.set(committed.seq, host.manager.core.state.committed.document);
    const configuration = effects.journal.length > 0 && host.manager?.core.configuration;
    if (configuration) for (const { id } of serviceLayout(configuration).services) this.#services.add(id);
    for (const entry of effects.journal) this.#noteEntry(host, entry);
    for (const { kind } of effects.journal)
      if (kind === 'service-back' || kind === 'problem-resolved')
        this.#recoveryLoggedMs.set(kind, this.#cluster.queue.nowMs);
    if (input.type === 'group') this.#changedMs = this.#cluster.queue.nowMs;
    if (input.type !== 'operation-ended' && input.type !== 'recurring-report') return;
    for (const resource of host.agents?.active ?? []) {
      const role = nodesAllowedFor(resource) === 1 ? 'active' : 'promoted';
      if (this.#cluster.hosts.filter(({ agents }) => agents?.[role].has(resource)).length > 1)
        this.#twice.add(resource);
    }
  }

  #noteEntry({ manager }: ManagedHost, { seq, kind, data, message, parameters }: Effects['journal'][number]): void {
    if (this.#loggedMs.has(seq)) return;
    this.#loggedMs.set(seq, this.#cluster.queue.nowMs);
    const { summaries, remaining } = parameters;
    if (Array.isArray(summaries) && new Set([...summaries, remaining]).size <= summaries.length)
      throw new Violation(this.property, `an alert names a resolved problem twice: ${message}`);
    const configuration = manager?.core.configuration;
    if (!configuration || (kind !== 'service-down' && kind !== 'service-back')) return;
    // A resource that was a service gets its recovery alert, whatever it has become since.
    const isWrong = (id: string): boolean => isSupporting(configuration, id) && !this.#services.has(id);
    const named = String(data.services).split(', ');
    if (named.some(isWrong)) throw new Violation(this.property, `an alert is about a part of a service: ${message}`);
  }

  /**
   * Forgets an alert once all managers that knew of it have exited, possibly before they could persist it. Decision 0040
   * documents this limitation.
   */
  onRecovered(): void {
    const managers = this.#cluster.hosts.flatMap(({ manager }) => manager ?? []);
    if (managers.length === 0) this.#last.clear();
    for (const [subject, { from }] of this.#last) {
      const isKnown = managers.some(({ core }) =>
        reportingOf(core.state).incidents.some(
          (incident) => incident.alert !== 'unsent' && incident.subject === subject,
        ),
      );
      if (from?.isOver !== false && !isKnown) this.#last.delete(subject);
    }
  }

  onAlert(host: ManagedHost, { alert, payload }: AlertEffect): void {
    const { nowMs } = this.#cluster.queue;
    const name = `${alert} ${payload.seq} ${payload.at}`;
    const before = this.#read.get(name);
    this.evaluations++;
    // A node cannot know that the alert was sent if the first sender has exited or is in another partition.
    const isInTouch = before?.from?.isOver === false && host.manager?.hasMember(before.from);
    // Once an alert has waited for a turn, several members send it at the same time.
    const waitedMs = nowMs - (this.#loggedMs.get(payload.seq) ?? nowMs);
    const isInTurn = before?.from !== host.manager && waitedMs >= ALERT_TURN_MS;
    if (before && isInTouch && !isInTurn && before.atMs - ON_ITS_WAY_MS > this.#changedMs)
      throw new Violation(this.property, `${host.name} sent a duplicate alert: ${payload.text}`);
    const reading = { atMs: nowMs, from: host.manager, event: payload.kind, seq: payload.seq };
    this.#read.set(name, reading);
    const isOfCopies = payload.kind === 'multiple-active';
    if (isOfCopies && !this.#twice.has(payload.resource ?? ''))
      throw new Violation(this.property, `${host.name} sent a false alert: ${payload.text}`);
    if (before || alert === PAGER || isOfCopies || payload.kind === 'witness') return;
    const subjects = payload.data.services ?? payload.data.subjects;
    for (const subject of typeof subjects === 'string' ? subjects.split(', ') : []) this.#last.set(subject, reading);
  }

  /** True if the run ends so soon after the recovery was logged that its alert cannot have arrived. */
  #isOnItsWay(subject: string): boolean {
    const loggedMs = this.#recoveryLoggedMs.get(isProblem(subject) ? 'problem-resolved' : 'service-back');
    return loggedMs !== undefined && this.#cluster.queue.nowMs - loggedMs <= ON_ITS_WAY_MS;
  }

  atRest(): void {
    const state = this.#cluster.hosts.find(({ manager }) => manager !== null)?.manager?.core.state;
    for (const [subject, { event, seq }] of this.#last) {
      // A resource that was removed from the configuration needs no recovery alert, even if it was added again later.
      const since = [...this.#documents].filter(([committed]) => committed > seq).map(([, document]) => document);
      const wasRemoved = [...since, state?.committed.document ?? ''].some(
        (document) => !document.includes(`${subject}:`),
      );
      if (!isProblem(subject) && wasRemoved) continue;
      // An acknowledgment closes the incident of a problem without a recovery alert.
      if (isProblem(subject) && this.#cluster.requests.some(({ command }) => command.type === 'acknowledge')) continue;
      const hasOpenIncident =
        state !== undefined && reportingOf(state).incidents.some((incident) => incident.subject === subject);
      this.evaluations++;
      if ((event === 'service-down' || event === 'problem') && !hasOpenIncident && !this.#isOnItsWay(subject))
        throw new Violation(
          this.property,
          `the last alert about ${subject} was ${event}, and no recovery alert is pending`,
        );
    }
  }
}
