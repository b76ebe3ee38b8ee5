/**
 * The table of sick hosts: each sickness of the active host, the idle host or both, with each further event, on the
 * reference shape. No cell states an outcome, and no operator acts: the availability checker decides what is due.
 */
import type { OperationInFlight } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import { AVAILABLE_WITHIN_MS } from '../checkers/availability.ts';
import type { ManagedChecker } from '../checkers/checker.ts';
import { DATA } from '../world/documents.ts';
import type { FenceOrder } from '../world/fence-devices.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { SICKNESSES } from '../world/sicknesses.ts';
import type { Cell } from './cell.ts';
import { ARBITERS, type Arbiter, ReferenceCluster } from './reference-cluster.ts';
import { HOME, PEER } from './shapes.ts';

/** The interval of the self-test, the deadline for a hang, and a margin for the report. */
const NOTICED_MS = 55_000;
/** The DC checks the takeover of one node per second. */
const REST_MS = 5000;
/** A snapshot freezes a file system for this long at most. */
const BRIEF_MS = 30_000;
const EVENT_AFTER_MS = 2000;

const VICTIMS = ['active', 'idle', 'both'] as const;
const EVENTS = ['nothing', 'service-crashes', 'active-dies', 'idle-dies', 'replication-breaks', 'cold-start'] as const;

interface SickCase {
  readonly sickness: keyof typeof SICKNESSES;
  readonly victim: (typeof VICTIMS)[number];
  readonly event: (typeof EVENTS)[number];
  readonly arbiter: Arbiter;
  /**
   * - `lasts`: the event comes before Nyx need have noticed the sickness, and a sick host is the DC.
   * - `ends`: the event comes after that, and the other host is the DC. The sickness ends once the cluster has coped.
   * - `brief`: like `lasts`, but the disk hangs for only 30 s.
   */
  readonly course: 'lasts' | 'ends' | 'brief';
}

class SickRun implements ManagedChecker {
  readonly property = 'a service that still answers is not disturbed';
  evaluations = 0;
  readonly #which: SickCase;
  readonly #run: ReferenceCluster;
  readonly #sick: readonly ManagedHost[];
  /** Raised last, so that it does not hide an outage in the same cell. */
  #unreported: Violation | null = null;

  constructor(which: SickCase, onTrace?: (line: string) => void) {
    const { victim, course, arbiter } = which;
    this.#which = which;
    this.#run = new ReferenceCluster(arbiter, (victim === 'idle') === (course === 'ends') ? HOME : PEER, onTrace);
    const { active, idle, cluster } = this.#run;
    this.#sick = { active: [active], idle: [idle], both: [active, idle] }[victim];
    cluster.addChecker(this);
  }

  /** Returns the recovery time or the exception of each phase. */
  perform(): string {
    const { course } = this.#which;
    const run = this.#run;
    const results: string[] = [];
    this.#setSick(true);
    if (course === 'ends') this.#awaitReport();
    run.runFor(EVENT_AFTER_MS);
    this.#strike();
    if (course === 'brief') run.runFor(BRIEF_MS - EVENT_AFTER_MS);
    // Before a sickness ends, an outage lasts until a blocked promotion has timed out.
    else
      results.push(
        course === 'lasts'
          ? run.availability.observe(NOTICED_MS, NOTICED_MS)
          : run.availability.observe(REST_MS, AVAILABLE_WITHIN_MS),
      );
    if (course === 'lasts') this.#awaitReport();
    else {
      this.#setSick(false);
      results.push(`after the fault, ${run.availability.observe(BRIEF_MS, REST_MS)}`);
    }
    const [promise] = run.availability.promises();
    if (promise) {
      run.cluster.say(`FAULT: ${promise.from} dies, because ${promise.to} is said to take over`);
      run.availability.failHost(run.cluster.host(promise.from));
      results.push('promise kept');
    }
    if (this.#unreported) throw this.#unreported;
    return results.join('; ');
  }

  #setSick(isSick: boolean): void {
    const { cluster, availability } = this.#run;
    for (const host of this.#sick) {
      cluster.say(`${isSick ? 'FAULT' : 'REPAIR'}: ${this.#which.sickness} on ${host.name}`);
      SICKNESSES[this.#which.sickness](host, isSick);
      if (!isSick) cluster.startRing(host);
    }
    availability.restartClock();
  }

  #strike(): void {
    const { event, course } = this.#which;
    const { cluster, availability, volume, active, idle } = this.#run;
    cluster.say(`FAULT: ${event}`);
    availability.restartClock();
    if (event === 'service-crashes') active.agents?.crashResource('web');
    if (event === 'replication-breaks') volume.isLinkBroken = true;
    if (event === 'active-dies' || event === 'idle-dies') {
      const host = event === 'active-dies' ? active : idle;
      host.isUnplugged = true;
      // A promise binds only once Nyx has had the time to notice the sickness.
      if (course === 'ends') availability.failHost(host);
      else cluster.cutPower(host, 'injected fault');
    }
    if (event !== 'cold-start') return;
    for (const host of cluster.hosts) cluster.cutPower(host, 'injected fault');
    this.#run.boot();
  }

  /** Advances time until every member names each unfit host whose manager runs. */
  #awaitReport(): void {
    const { hosts } = this.#run.cluster;
    const isNamed = ({ name }: ManagedHost): boolean =>
      hosts.every(
        ({ manager, hasTakenPart }) =>
          !hasTakenPart ||
          manager?.core
            .status()
            .verdict.problems.some(({ code, summary }) => code === 'NYX_CLUSTER_NODE_UNFIT' && summary.includes(name)),
      );
    for (let waitedMs = 0; ; waitedMs += REST_MS) {
      const missed = this.#sick.find((host) => host.manager && !host.isFit && !isNamed(host));
      if (!missed) return;
      if (waitedMs >= NOTICED_MS) {
        this.#unreported = new Violation('the status names an unfit node', `no warning names ${missed.name}`);
        return;
      }
      this.#run.runFor(REST_MS);
    }
  }

  #expectIdle(host: ManagedHost, what: string): void {
    this.evaluations++;
    if (this.#run.availability.isRunning && host.agents?.promoted.has(DATA))
      throw new Violation(this.property, `${host.name} serves, but ${what}`);
  }

  onOperation(host: ManagedHost, { operation, resource }: OperationInFlight): void {
    if (operation === 'stop' || operation === 'demote') this.#expectIdle(host, `is about to ${operation} ${resource}`);
  }

  onReset(host: ManagedHost, isOrdered: boolean): void {
    if (isOrdered) this.onPowerCut({ target: host.name, action: 'off' });
    else this.#expectIdle(host, 'its watchdog resets it');
  }

  onPowerCut({ target }: FenceOrder): void {
    const { victim, event, course } = this.#which;
    const host = this.#run.cluster.host(target);
    if (!host.ring.isUp) return;
    this.#expectIdle(host, 'is fenced');
    const rules = {
      'a healthy host is not fenced': !this.#sick.includes(host),
      'a fault that all nodes share fences none': victim === 'both',
      'a sick host that blocks nothing is not fenced': event === 'nothing',
      'a file system that is frozen for 30 s fences no node': course === 'brief',
    };
    for (const [rule, applies] of Object.entries(rules)) if (applies) throw new Violation(rule, `${target} is fenced`);
  }
}

function cellsOf(sickness: SickCase['sickness'], victim: SickCase['victim']): readonly Cell[] {
  const courses = ['lasts', 'ends', ...(sickness === 'disk-hung' ? (['brief'] as const) : [])] as const;
  return EVENTS.flatMap((event) =>
    ARBITERS.flatMap((arbiter) =>
      courses.map(
        (course): Cell => ({
          name: [sickness, victim, event, arbiter, course].join('/'),
          run: (onTrace) => new SickRun({ sickness, victim, event, arbiter, course }, onTrace).perform(),
        }),
      ),
    ),
  );
}

/** Returns all cells, named `SICKNESS/HOST/EVENT/ARBITER/COURSE`. */
export const sickHostCells = (): readonly Cell[] =>
  (Object.keys(SICKNESSES) as SickCase['sickness'][]).flatMap((sickness) =>
    VICTIMS.flatMap((victim) => cellsOf(sickness, victim)),
  );
