/** Compares Nyx with a record of what Pacemaker decides: by the outcome, and by the needed waits of the first plan. */
import * as scheduler from '../../src/index.ts';
import { answerOf, type Input } from './answer.ts';
import { type Difference, describeKinds, fault } from './difference.ts';
import { compareFacts, outcomeOf } from './outcome.ts';
import { Relations } from './relations.ts';
import type { Step, StepGraph } from './step.ts';
import { compareWaits } from './waits.ts';

export interface PacemakerRecord {
  /** In the form of {@link outcomeOf}. */
  readonly outcome: readonly string[];
  readonly firstPlan: StepGraph;
}

/** Pacemaker's names for operations, where Nyx has another. */
const VERBS: Readonly<Record<string, string>> = {
  monitor: 'probe',
  'reload-agent': 'reload',
  do_shutdown: 'shutdown',
  on: 'unfence',
  off: 'fence',
  reboot: 'fence',
};

/** Returns the step for an operation such as `start`, `monitor=10000`, `cancel-monitor=10000`, `pre-notify-stop` or `reboot`. */
export function pacemakerStep(operation: string, resource: string, node: string): Step {
  const own = VERBS[operation] ?? operation.replace(/^cancel-\w+/, 'cancel').replace('-notify-', '-notify=');
  const [verb = '', detail = ''] = own.split('=');
  return { verb, detail, resource, node };
}

/** Returns `null` if Nyx refuses the input. */
export function compareWithPacemaker(
  input: Input,
  recordOf: (relations: Relations) => PacemakerRecord,
): readonly Difference[] | null {
  const ours = answerOf(scheduler, input);
  if (ours.kind !== 'planned') return ours.kind === 'refused' ? null : [fault('throws', ours.message)];
  const relations = new Relations(scheduler.readCib(input.cib, { nowMs: input.nowMs }));
  const { outcome, firstPlan } = recordOf(relations);
  return [
    ...compareFacts(outcome, outcomeOf(ours, relations)).map((each) => ({ ...each, kind: `outcome: ${each.kind}` })),
    ...compareWaits(firstPlan, ours, relations).filter(({ isFault }) => isFault),
  ];
}

/** The results of {@link compareWithPacemaker}, by the name of the input. */
export type Results = ReadonlyMap<string, readonly Difference[] | null>;

export function figuresOf(results: Results) {
  const compared = [...results.values()].filter((each) => each !== null);
  const countWithout = (matches: (kind: string) => boolean): number =>
    compared.filter((differences) => !differences.some(({ kind }) => matches(kind))).length;
  return {
    refused: results.size - compared.length,
    compared: compared.length,
    sameOutcome: countWithout((kind) => kind.startsWith('outcome') || kind === 'throws'),
    allNeededWaits: countWithout((kind) => !kind.startsWith('outcome')),
  };
}

/** Returns each kind of difference with its first inputs, and then the figures as JSON. */
export function describeResults(results: Results): string {
  const found = new Map([...results].map(([name, differences]) => [name, differences ?? []]));
  return [...describeKinds(found, 4), JSON.stringify(figuresOf(results))].join('\n');
}

/** Returns the figures, and a line for each input that differs. It has names and kinds, but nothing of the inputs. */
export function listResults(results: Results): string {
  const lines = [...results].flatMap(([name, differences]) => {
    const kinds = new Set(differences?.map(({ kind }) => kind.replace('outcome: ', '')));
    return kinds.size === 0 ? [] : [`${name}: ${[...kinds].sort().join(', ')}`];
  });
  return `${[JSON.stringify(figuresOf(results)), ...lines.sort()].join('\n')}\n`;
}
