/** The promotion scores of simulated agents that have no model of their own. An instance without a score is not promoted. */
import { findAttribute, type InputBody, type OperationInFlight, placedPrimitives } from '@nyx/crm/core';
import type { ManagedChecker } from '../checkers/checker.ts';
import type { AgentEnding } from './host-agents.ts';
import type { ManagedHost } from './managed-host.ts';
import { thingOf } from './things.ts';

/** The same on every node, so that the constraints choose the primary. */
const SCORE = '5';
const WRITE_PREFIX = 'equal-score-';

/** True if the input writes this score, which gives no resource a reason to move. */
export const isEqualScore = (input: InputBody): boolean =>
  input.type === 'write-attributes' && input.writeId.startsWith(WRITE_PREFIX);

/** Each running instance of a promotable clone sets a score if it has none: in its start, its probe and its monitors. */
export class PromotionScores implements ManagedChecker {
  readonly property = 'agents set promotion scores';
  evaluations = 0;
  /** Selects the things whose scores a model or a test writes instead. */
  isSetByOthers: (thing: string) => boolean = () => false;
  readonly #hosts: readonly ManagedHost[];

  constructor(hosts: readonly ManagedHost[]) {
    this.#hosts = hosts;
  }

  onActive(host: ManagedHost): void {
    this.#score(host);
  }

  onAgent(host: ManagedHost, { kind }: OperationInFlight, ending: AgentEnding | null): void {
    if (kind === 'probe' && ending?.status === 'done') this.#score(host);
  }

  onLook(): void {
    for (const host of this.#hosts) if (host.answers && host.hasTakenPart) this.#score(host);
  }

  #score({ name: owner, manager, agents }: ManagedHost): void {
    if (!manager?.core.configuration) return;
    for (const { primitive, clone } of placedPrimitives(manager.core.configuration)) {
      if (!clone?.promotion || !agents?.active.has(primitive.id) || this.isSetByOthers(thingOf(primitive.id))) continue;
      const change = {
        scope: 'transient',
        owner,
        name: `master-${primitive.id}`,
        value: SCORE,
        delayMs: null,
      } as const;
      if (findAttribute(manager.core.state.agentAttributes, change)) continue;
      manager.take({ type: 'write-attributes', writeId: `${WRITE_PREFIX}${++this.evaluations}`, changes: [change] });
    }
  }
}
