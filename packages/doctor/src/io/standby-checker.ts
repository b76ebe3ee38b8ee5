/**
 * Checks the resources that this node would take over: after a change, regularly, and whenever any node asks. The results
 * become problems of this node. No decision reads a problem, so a check can neither ban a node nor delay a failover.
 */
import { isDeepStrictEqual } from 'node:util';
import type { ResourceChecks } from '@nyx/agents/contract';
import type { ClusterConfiguration } from '@nyx/config';
import { type NodeProblem, StandbyCheck, type StatusView } from '@nyx/contract';
import { type Log, within } from '@nyx/foundation';
import type { GroupHandle } from '@nyx/membership/client';
import { GroupSurvey } from '@nyx/membership/survey';
import { Type } from 'typebox';
import { checksOf, failedCheck, failedJob } from '../core/standby-checks.ts';

const EVERY_MS = 180_000;
/** A problem should end soon after its repair. */
const WITH_PROBLEMS_EVERY_MS = 30_000;
/** The processor belongs to the services that have just started. */
const AFTER_CHANGE_MS = 2000;
/** After this time, a node answers with its previous results. */
const ANSWER_MS = 15_000;
const SURVEY_MS = 20_000;

const Question = Type.Object({});
const Answer = Type.Object({ checks: Type.Array(StandbyCheck) });

export interface StandbyParts {
  readonly node: string;
  readonly checks: ResourceChecks;
  readonly configuration: () => ClusterConfiguration | null;
  readonly status: () => Pick<StatusView, 'resources' | 'failures' | 'settled'>;
  readonly onProblems: (problems: readonly NodeProblem[]) => void;
  readonly log: Log;
}

export class StandbyChecker {
  readonly #parts: StandbyParts;
  readonly #survey: GroupSurvey<typeof Question, typeof Answer>;
  #results: StandbyCheck[] = [];
  #jobProblems = new Map<string, NodeProblem>();
  /** What the last complete run has checked. */
  #checked: ReturnType<typeof checksOf> | null = null;
  #runs: Promise<void> = Promise.resolve();
  #regular: NodeJS.Timeout | undefined;
  #afterChange: NodeJS.Timeout | undefined;

  constructor(group: GroupHandle, parts: StandbyParts) {
    this.#parts = parts;
    this.#survey = new GroupSurvey(group, {
      command: 'nyxctl doctor',
      question: Question,
      answer: Answer,
      respond: async () => {
        await within(this.#queue(true), ANSWER_MS);
        return { checks: this.#results };
      },
      log: parts.log,
    });
    this.noteChange();
  }

  /** Makes all members check now, and returns their results in the order of their IDs. Never rejects. */
  async checkAll(): Promise<StandbyCheck[]> {
    const answers = await this.#survey.ask({}, SURVEY_MS);
    return [...answers].toSorted(([one], [other]) => one - other).flatMap(([, { checks }]) => checks);
  }

  /** The configuration or the placement may have changed. */
  noteChange(): void {
    clearTimeout(this.#afterChange);
    this.#afterChange = setTimeout(() => void this.#queue(false), AFTER_CHANGE_MS).unref();
  }

  /** A run that is under way may have read a file before its repair, so each request gets a later one. */
  #queue(isForced: boolean): Promise<void> {
    this.#runs = this.#runs.then(() => this.#run(isForced));
    return this.#runs;
  }

  async #run(isForced: boolean): Promise<void> {
    const { node, status } = this.#parts;
    const [configuration, now] = [this.#parts.configuration(), status()];
    const due = configuration && checksOf(configuration, now, node);
    if (!isForced && this.#regular && isDeepStrictEqual(due, this.#checked)) return;
    // During a transition, a resource may be starting here although the status has it elsewhere.
    if (due && now.settled) await this.#check(due);
    const standby = new Set(due?.standby.map(({ id }) => id));
    this.#results = this.#results.filter(({ resource }) => standby.has(resource));
    for (const id of this.#jobProblems.keys())
      if (!due?.timers.some((each) => each.id === id)) this.#jobProblems.delete(id);
    const problems = [
      ...this.#results.filter(({ result }) => result === 'failed').map(failedCheck),
      ...this.#jobProblems.values(),
    ];
    this.#parts.onProblems(problems);
    clearTimeout(this.#regular);
    const isCalm = problems.length === 0 && due === this.#checked;
    this.#regular = setTimeout(() => void this.#queue(true), isCalm ? EVERY_MS : WITH_PROBLEMS_EVERY_MS).unref();
  }

  async #check(due: ReturnType<typeof checksOf>): Promise<void> {
    const { node, checks } = this.#parts;
    const results = await checks.check(due.standby, due.absentPaths);
    this.#checked = results && due;
    if (results === null) return;
    this.#results = [...results].map(([resource, result]) => ({ resource, node, ...result }));
    for (const [id, { unit, error }] of await checks.jobsOf(due.timers)) {
      if (error === null) this.#jobProblems.delete(id);
      else this.#jobProblems.set(id, failedJob(id, node, unit, error));
    }
  }
}
