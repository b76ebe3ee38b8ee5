/** Holds the data shared by all explanations of one model: its plan, its facts, and the search for decisive facts. */
import type { ClusterModel } from '../model/cluster-model.ts';
import type { Schedule } from '../plan/schedule.ts';
import { schedule } from '../schedule.ts';
import { withPresentSettings } from '../state/present-settings.ts';
import { DEFAULT_LIMITS, type Decisive, findDecisive, type SearchLimits } from './decisive.ts';
import { describeOutcome } from './diagnosis/outcome.ts';
import { PlanIndex } from './diagnosis/plan-index.ts';
import type { Fact } from './facts/fact.ts';
import { factsOf } from './facts/list.ts';
import { type Members, membersIn } from './members.ts';
import type { Paused } from './paused.ts';
import type { Question } from './question.ts';
import type { Because, ReasonFact } from './reasons.ts';
import { byRelevance } from './relevance.ts';
import { changeWords } from './words.ts';

export class Explainer {
  readonly model: ClusterModel;
  readonly plan: Schedule;
  readonly members: Members;
  readonly lookup: PlanIndex;
  readonly #limits: SearchLimits;
  #facts: readonly Fact[] | null = null;

  /** Runs the scheduler once on the model. Throws the same errors as `schedule`. */
  constructor(written: ClusterModel, limits: SearchLimits = limitsFor(written)) {
    const model = withPresentSettings(written);
    this.model = model;
    this.plan = schedule(model);
    this.members = membersIn(model);
    this.lookup = new PlanIndex(model, this.plan);
    this.#limits = limits;
  }

  /**
   * All input facts, such as constraints and failures, that may be reported as the reason for a scheduling decision.
   */
  get facts(): readonly Fact[] {
    this.#facts ??= factsOf(this.model, this.plan);
    return this.#facts;
  }

  /**
   * Finds the facts that determine the answer to the question. Facts related to the resource `subject` are tried first.
   */
  *decisive(question: Question, subject: string | null): Paused<Decisive> {
    const { model, plan, members, facts } = this;
    const ranked = byRelevance(model, facts, subject);
    return yield* findDecisive({ model, plan, question, members, facts, ranked }, this.#limits);
  }

  /** Like {@link decisive}, but returns sentences about the resource `subject`. */
  *because(question: Question, subject: string): Paused<Because> {
    const { sets, complete } = yield* this.decisive(question, subject);
    return {
      sets: sets.map(({ facts, otherwise, minimal }) => ({
        facts: facts.map(asReason),
        otherwise: this.#otherwise(otherwise, subject),
        minimal,
      })),
      complete,
    };
  }

  /**
   * Describes where the resource `subject` would run in the hypothetical plan `other`. If that is the same as in the
   * real plan, describes its actions in `other` instead.
   */
  #otherwise(other: Schedule, subject: string): string {
    const ids = this.members(other, subject);
    const words = describeOutcome(new PlanIndex(this.model, other), subject);
    if (words !== describeOutcome(this.lookup, subject)) return words;
    const changes = other.summary.filter(({ resource }) => resource !== null && ids.has(resource)).map(changeWords);
    return changes.length === 0 ? words : changes.join(', ');
  }
}

const asReason = ({ id, kind, sentence, resources, nodes }: Fact): ReasonFact => ({
  id,
  kind,
  sentence,
  resources,
  nodes,
});

/**
 * Allows fewer scheduler runs for larger clusters, because each run takes longer and an operator is waiting for the
 * answer.
 */
function limitsFor(model: ClusterModel): SearchLimits {
  const size = Math.max(1, model.nodes.length * (model.history.length / Math.max(1, model.nodes.length) + 1));
  const plans = Math.floor(PLANS_TIMES_SIZE / size);
  return { ...DEFAULT_LIMITS, plans: Math.max(PLANS_MIN, Math.min(DEFAULT_LIMITS.plans, plans)) };
}

const PLANS_TIMES_SIZE = 3000;
const PLANS_MIN = 10;
