/** Checks the guarantee "Advice works": what each status offers, and what happens when an operator follows it. */
import type { HealthProblem, StatusView } from '@nyx/contract';
import { Violation } from '../../checkers/checker.ts';
import { DATA, SERVICE_MEMBERS } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { AVAILABLE_WITHIN_MS, TAKEOVER_MS } from './availability.ts';
import type { ManagedChecker, OperatorRequest } from './checker.ts';

export interface FollowedStep {
  readonly status: StatusView;
  readonly problem: HealthProblem;
  readonly text: string;
  readonly atMs: number;
  /** Set once the operator has sent the step's command. */
  request: OperatorRequest | null;
}

interface Truth {
  /** The host that serves clients now. */
  server(): ManagedHost | undefined;
  isAgentBroken(resource: string, node: string): boolean;
}

const STEPS_MAX = 30;
/** The problems that describe a past event, and have no cause left to end. */
const PAST_EVENTS: readonly (string | null)[] = ['NYX_CLUSTER_REVOKED_CREDENTIAL_USED'];
const SAYS_INTERRUPTION = /interrupt/;
const SAYS_LOSS = /\blose\b|be lost|destroy|give up|discard/;
const RISKS_ARE_STATED = 'a step that can interrupt a service or lose data says so';
const FENCING_HAS_SUCCESSOR = 'fencing is a next step only where another node can take over';

/** Returns the rule that the step breaks merely by being offered. */
function brokenRule(
  { document }: ManagedHost,
  { services, resources, witness }: StatusView,
  { nextStep, code, id }: HealthProblem,
): string | undefined {
  const { text = '', action } = nextStep ?? {};
  const overridesPeer = action?.type === 'recover' && id.startsWith('quorum');
  const givesUpData = /--use-local-data|--discard-my-data|drbdadm invalidate/.test(text);
  // Without a witness, DRBD promotes no disk that may have missed writes.
  const mayBeStale = resources.some((each) => each.id === DATA) && (witness || !document.includes('drbd_resource'));
  const rules = {
    'giving up data is never the action of a step': (action && givesUpData) || (overridesPeer && mayBeStale),
    [FENCING_HAS_SUCCESSOR]:
      action?.type === 'fence' && services.some((each) => each.nodes.join() === action.node && !each.takeoverNode),
    'an acknowledgment ends only a warning about a past event':
      /\back(nowledge)?\b/.test(text) && !PAST_EVENTS.includes(code),
    [RISKS_ARE_STATED]:
      ((givesUpData || text.includes('run: nyxctl recover')) && !SAYS_LOSS.test(text)) ||
      (/nyxctl (restart|node fence)/.test(text) && !SAYS_INTERRUPTION.test(text)),
  };
  return Object.entries(rules).find(([, isBroken]) => isBroken)?.[0];
}

export class OfferedStepsAreSafe implements ManagedChecker {
  readonly property = 'the status offers only safe steps';
  readonly isAboutReporting = true;
  evaluations = 0;

  onStatuses(statuses: ReadonlyMap<ManagedHost, StatusView>): void {
    for (const [host, status] of statuses)
      for (const problem of status.verdict.problems) {
        this.evaluations++;
        const rule = brokenRule(host, status, problem);
        if (rule) throw new Violation(rule, describe(problem));
      }
  }
}

const describe = ({ summary, cause, nextStep }: HealthProblem): string =>
  `"${summary} ${cause ?? ''} -> ${nextStep?.text ?? 'no step'}"`;

export class FollowedStepsWork implements ManagedChecker {
  readonly property = 'the next steps lead to a healthy cluster';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #truth: Truth;
  readonly #steps: FollowedStep[] = [];
  #progressMs: number;
  /** The host that has served since before the last step. */
  #server: ManagedHost | undefined;
  /** The steps that have been followed while that host served. */
  #suspects: FollowedStep[] = [];

  constructor(cluster: ManagedCluster, truth: Truth) {
    this.#cluster = cluster;
    this.#truth = truth;
    this.#progressMs = cluster.queue.nowMs;
  }

  onFollowed(step: FollowedStep): void {
    this.evaluations++;
    if (this.#steps.push(step) > STEPS_MAX)
      throw new Violation(this.property, `step ${this.#steps.length} is ${describe(step.problem)}`);
    if (step.problem.nextStep?.action?.type === 'explain') return;
    this.#progressMs = step.atMs;
    const server = this.#truth.server();
    this.#suspects = [...(server === this.#server ? this.#suspects : []), step];
    this.#server = server;
  }

  /** True from a fencing by the operator until its takeover, which no further step may help. */
  get awaitsTakeover(): boolean {
    const command = this.#steps.at(-1)?.request?.command;
    return command?.type === 'fence' && (this.#truth.server()?.name ?? command.node) === command.node;
  }

  /** Call it while the cluster is not healthy. `remaining` says why. */
  expectProgress(remaining: string): void {
    const { queue, hosts } = this.#cluster;
    const waitedMs = queue.nowMs - this.#progressMs;
    if (this.awaitsTakeover && waitedMs > TAKEOVER_MS) throw new Violation(FENCING_HAS_SUCCESSOR, remaining);
    if (waitedMs <= AVAILABLE_WITHIN_MS) return;
    const shown = new Set(hosts.flatMap(({ manager }) => manager?.core.status().verdict.problems.map(describe) ?? []));
    throw new Violation(this.property, `${remaining}, and no new step is among: ${[...shown].join(' ')}`);
  }

  onAnswer(request: OperatorRequest): void {
    // A manager can refuse a command before the operator has noted its request.
    this.#cluster.queue.after(0, () => {
      const step = this.#steps.find((each) => each.request === request);
      if (step) this.#judgeAnswer(step, request);
    });
  }

  #judgeAnswer({ status, problem }: FollowedStep, { answer, command }: OperatorRequest): void {
    if (answer && 'refusal' in answer)
      throw new Violation('the next step is accepted', `${describe(problem)} is refused: ${answer.refusal.message}`);
    if (command.type !== 'cleanup') return;
    for (const { id, failCounts } of status.resources.filter((each) => (command.resource ?? each.id) === each.id))
      for (const node of Object.keys(failCounts))
        if ((command.node ?? node) === node && this.#truth.isAgentBroken(id, node))
          throw new Violation(
            'a problem ends only when its cause has ended',
            `${describe(problem)} clears the failure of ${id} on ${node}, but asks for no repair there`,
          );
  }

  onActive(host: ManagedHost, resource: string, isActive: boolean): void {
    if (isActive || host !== this.#server || !SERVICE_MEMBERS.includes(resource)) return;
    this.#server = undefined;
    if (this.#suspects.some(({ text }) => SAYS_INTERRUPTION.test(text))) return;
    const steps = this.#suspects.map(({ problem }) => describe(problem)).join(' ');
    throw new Violation(RISKS_ARE_STATED, `${resource} stops on ${host.name} after ${steps}`);
  }
}
