/**
 * People are told what is so, and once: no message comes twice, what is down is told to be back before it is down again, and once all is well
 * nothing that people were told last says otherwise.
 */
import type { AlertEffect, Effects, InputBody } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import { ON_ITS_WAY_MS } from '../world/alert-courier.ts';
import { nodesAllowedFor } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';

interface Reading {
  readonly atMs: number;
  readonly from: ManagedHost;
  readonly text: string;
}

export class PeopleAreToldTheTruth implements ManagedChecker {
  readonly property = 'people are told what is so, and once';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #read = new Map<string, Reading>();
  /** What people were told last of each service, and of redundancy. */
  readonly #last = new Map<string, { readonly event: string; readonly from: ManagedHost }>();
  /** When the managers' group last changed anywhere: only then may the word on a delivery have been lost. */
  #changedMs = 0;
  /** What was on more nodes than it may when an agent ended: a story has put it there, or a node that is cut off runs on. */
  readonly #twice = new Set<string>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onStep(host: ManagedHost, input: InputBody, _effects: Effects): void {
    if (input.type === 'group') this.#changedMs = this.#cluster.queue.nowMs;
    if (input.type !== 'operation-ended' && input.type !== 'recurring-report') return;
    for (const resource of host.agents?.active ?? []) {
      const role = nodesAllowedFor(resource) === 1 ? 'active' : 'promoted';
      if (this.#cluster.hosts.filter(({ agents }) => agents?.[role].has(resource)).length > 1)
        this.#twice.add(resource);
    }
  }

  /** What a manager has said while it was apart, and has not written down, is lost with it: decision 0040 names that limit. */
  onRecovered(host: ManagedHost): void {
    const managers = this.#cluster.hosts.flatMap(({ manager }) => manager ?? []);
    if (managers.length === 0) this.#last.clear();
    for (const [subject, { from }] of this.#last) {
      const isKnown = managers.some(({ core }) =>
        core.state.troubles.some((trouble) => trouble.isTold && (trouble.subject ?? 'redundancy') === subject),
      );
      if (from === host && !isKnown) this.#last.delete(subject);
    }
  }

  onAlert(host: ManagedHost, { news }: AlertEffect): void {
    const { nowMs } = this.#cluster.queue;
    const name = `${news.seq} ${news.at}`;
    const before = this.#read.get(name);
    this.evaluations++;
    // Who is cut off from the one that has told cannot know of it, and better tells twice than not at all.
    const isInTouch = before?.from === host || (before && host.manager?.sees(before.from.id)) === true;
    if (before && isInTouch && before.atMs - ON_ITS_WAY_MS > this.#changedMs)
      throw new Violation(this.property, `${host.name} says again what people know: ${news.text}`);
    this.#read.set(name, { atMs: nowMs, from: host, text: news.text });
    const isOfCopies = news.event === 'multiply-active';
    if (isOfCopies && !this.#twice.has(news.resource ?? ''))
      throw new Violation(this.property, `${host.name} says what never was so: ${news.text}`);
    if (before || isOfCopies) return;
    const services = typeof news.data.services === 'string' ? news.data.services.split(', ') : ['redundancy'];
    for (const service of services) this.#last.set(service, { event: news.event, from: host });
  }

  atRest(): void {
    const state = this.#cluster.hosts.find(({ manager }) => manager !== null)?.manager?.core.state;
    for (const [subject, { event }] of this.#last) {
      // Nobody need be told that what is gone from the configuration does not run.
      if (subject !== 'redundancy' && !state?.document.includes(`${subject}:`)) continue;
      const isAmiss = state?.troubles.some((trouble) => (trouble.subject ?? 'redundancy') === subject) ?? false;
      this.evaluations++;
      if ((event === 'service-down' || event === 'redundancy-lost') && !isAmiss)
        throw new Violation(
          this.property,
          `people were last told of ${subject}: ${event}, and nobody will correct that`,
        );
    }
  }
}
