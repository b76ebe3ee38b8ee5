/**
 * An operator who knows only the status of one node. It follows the most urgent step that it has not followed yet. It can see
 * whether a host has power, but not what is broken.
 */
import type { HealthProblem, StatusView } from '@nyx/contract';
import type { FollowedStep } from '../checkers/working-advice.ts';
import { SERVICE_MEMBERS } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { LastingFaults } from './lasting-faults.ts';
import type { Operators } from './operators.ts';
import { commandOf, failsRequiredTest, isCommandConditional, isPostponed, type Task, tasksOf } from './step-reading.ts';

/** How often an operator reads the status. */
export const LOOK_MS = 2500;
/** The time from a manual power-off until the operator is back at the terminal. */
const WALK_MS = 2000;
/** How long the operator gives Nyx to retry a fencing, after the repair of its device. */
const RETRY_MS = 45_000;
/** How many looks the operator waits while a more urgent problem says that Nyx is handling it. */
const PATIENT_LOOKS = 10;

/** How long the status may wait for a host that is booting, and how long the operator then needs to follow its step. */
const BOOT_WAIT_MS = 600_000;
const AFTER_BOOT_WAIT_MS = 30_000;

const keyOf = ({ id, nextStep }: HealthProblem): string => `${id} ${nextStep?.text}`;

const EDITS = { manage: { unmanaged: [] }, 'remove target role': { settings: [] }, 'keep configuration': {} } as const;

/** Without these, the operator only runs commands, and switches hosts on and off. */
interface Means {
  readonly faults?: Pick<LastingFaults, 'repair'>;
  readonly editor?: Pick<Operators, 'edited'>;
  /** True if the operator continues without absent nodes where a step offers that, instead of starting them. */
  readonly prefersRecovery?: boolean;
}

export class StatusOperator {
  readonly #cluster: ManagedCluster;
  readonly #means: Means;
  #terminal: ManagedHost;
  /** The steps of the last status, with the number of looks for which each has been shown. */
  #shown = new Map<string, { looks: number; isFollowed: boolean }>();
  /** When the status first and last said that it waits for a host to boot. */
  #bootWait: { readonly firstMs: number; readonly lastMs: number } | null = null;

  constructor(cluster: ManagedCluster, terminal: ManagedHost, means: Means = {}) {
    this.#cluster = cluster;
    this.#means = means;
    this.#terminal = terminal;
  }

  /** True while the status has told the operator to wait for a host that is booting, for at most ten minutes. */
  get awaitsBoot(): boolean {
    const wait = this.#bootWait;
    if (!wait) return false;
    return this.#cluster.queue.nowMs < Math.min(wait.lastMs, wait.firstMs + BOOT_WAIT_MS) + AFTER_BOOT_WAIT_MS;
  }

  /** Reads the status, and follows one step at most. A step that has only just appeared may belong to a passing state. */
  look(): FollowedStep | null {
    const status = this.#readStatus();
    const problems = status?.verdict.problems ?? [];
    const { nowMs } = this.#cluster.queue;
    if (problems.some(({ countdown }) => countdown?.label === 'Time left for the node to rejoin'))
      this.#bootWait = { firstMs: this.#bootWait?.firstMs ?? nowMs, lastMs: nowMs };
    this.#shown = new Map(
      problems.map(keyOf).map((key) => [key, this.#shown.get(key) ?? { looks: 0, isFollowed: false }]),
    );
    for (const shown of this.#shown.values()) shown.looks++;
    for (const problem of problems) {
      const shown = this.#shown.get(keyOf(problem));
      if (!status || !shown || shown.looks < (problem.nextStep ? 2 : PATIENT_LOOKS)) return null;
      if (shown.isFollowed || !problem.nextStep || isPostponed(problem)) continue;
      shown.isFollowed = true;
      this.#bootWait = null;
      return this.#follow(status, problem);
    }
    return null;
  }

  #readStatus(): StatusView | undefined {
    const { hosts } = this.#cluster;
    if (!this.#terminal.answers) this.#terminal = hosts.find(({ answers }) => answers) ?? this.#terminal;
    if (this.#terminal.answers) return this.#terminal.manager?.core.status();
    // Without any daemon there is no status, and the error says to start one.
    this.#start(this.#terminal);
    return undefined;
  }

  #follow(status: StatusView, problem: HealthProblem): FollowedStep {
    const cluster = this.#cluster;
    const { text = '', action = null } = problem.nextStep ?? {};
    cluster.say(`STEP on ${status.seenBy}: ${problem.summary} ${problem.cause ?? ''} -> ${text}`);
    const step: FollowedStep = { status, problem, text, atMs: cluster.queue.nowMs, request: null };
    const command = () => action && commandOf(cluster, this.#terminal, action);
    const isLasting = () =>
      this.#terminal.manager?.core.status().verdict.problems.some(({ summary }) => summary === problem.summary);
    const run = (): void => {
      if (isCommandConditional(problem) && !isLasting()) return;
      const wanted = command();
      if (!wanted) return;
      step.request = cluster.ask(this.#terminal, wanted);
      // A command that is pasted twice must do no harm, unless it asks for a confirmation.
      if (action?.type !== 'fence' && action?.type !== 'recover') cluster.ask(this.#terminal, wanted);
    };
    const tasks = tasksOf(problem);
    const isAlternative = action?.type === 'fence' || tasks.some(({ task }) => task === 'start');
    const prefersCommand = action?.type !== 'recover' || this.#means.prefersRecovery;
    if (isAlternative && prefersCommand && command() && !failsRequiredTest(cluster, problem)) {
      run();
      // The rest of the step says what to do if the host boots, but does not rejoin.
      if (action?.type === 'power-on') this.#shown.set(keyOf(problem), { looks: -5, isFollowed: false });
      return step;
    }
    const work = (chosen: typeof tasks): void => {
      for (const { task, nodes } of chosen) this.#perform(task, nodes, step);
    };
    // An operator who prefers a recovery stands for one whose fence device has died with its host.
    const { repairs = [], rest = [] } = Object.groupBy(tasks, ({ task }) =>
      task === 'fence device' && isCommandConditional(problem) ? 'repairs' : 'rest',
    );
    const triesRepair = repairs.length > 0 && this.#means.faults !== undefined && !this.#means.prefersRecovery;
    if (triesRepair) cluster.queue.after(0, () => work(repairs));
    cluster.queue.after(triesRepair ? RETRY_MS : 0, () => {
      if (triesRepair && !isLasting()) return;
      work(rest);
      if (!isAlternative) cluster.queue.after(rest.some(({ task }) => task === 'power off') ? WALK_MS : 0, run);
    });
    return step;
  }

  #perform(task: Task, nodes: readonly string[], step: FollowedStep): void {
    const cluster = this.#cluster;
    const { faults, editor } = this.#means;
    switch (task) {
      case 'start':
        for (const node of nodes) this.#start(cluster.host(node));
        return;
      case 'power off':
        for (const node of nodes) cluster.cutPower(cluster.host(node), 'switched off by the operator');
        return;
      case 'stop copies':
        for (const node of nodes.slice(1))
          for (const member of SERVICE_MEMBERS.toReversed()) cluster.host(node).agents?.crashResource(member);
        return;
      case 'manage':
      case 'remove target role':
      case 'keep configuration':
        if (editor) step.request = cluster.ask(this.#terminal, editor.edited(EDITS[task]));
        return;
      case 'witness':
      case 'replication':
        return faults?.repair(
          task,
          cluster.hosts.map(({ name }) => name),
        );
      default:
        return faults?.repair(task, nodes, `${step.problem.summary} ${step.text}`.split(/\W+/));
    }
  }

  #start(host: ManagedHost): void {
    // systemctl reports a daemon that cannot be read from the disk.
    if (!host.ring.isUp && !host.canStartDaemon) this.#means.faults?.repair('disk', [host.name]);
    if (host.isPowered) this.#cluster.startRing(host);
    else this.#cluster.boot(host);
  }
}
