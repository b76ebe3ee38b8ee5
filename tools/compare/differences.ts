/** Compares what the agents of two products logged in the same scenario, after the resources had first started. */
import type { HistoryEntry } from '@nyx/simulator/history';
import { finalStateOf, labelOf, type OperationRun, POWER, runsAfterSetup } from './operation-runs.ts';
import { A, B, cloneOptionsOf, primitivesOf, type Shape, splitReference } from './shape.ts';

type Log = readonly HistoryEntry[];

const instanceOf = ({ resource, node }: OperationRun): string => `${resource} on ${node}`;
const listOf = (items: readonly string[]): string => items.join(', ') || 'nothing';
const contrast = (subject: string, nyx: string, pacemaker: string): readonly string[] =>
  nyx === pacemaker ? [] : [`${subject}: Nyx ${nyx}; Pacemaker ${pacemaker}`.replaceAll(A, 'A').replaceAll(B, 'B')];

/** Returns `primitive` and the primitives that a group or an order constraint puts after it, directly or not. */
function orderedAfter({ resources, constraints }: Shape, primitive: string): ReadonlySet<string> {
  const membersOf = (reference: string): readonly string[] =>
    resources.filter(({ id }) => id === splitReference(reference)[1]).flatMap(primitivesOf);
  const sequences = [
    ...resources.map(primitivesOf),
    ...constraints.flatMap((each) =>
      'order' in each && each.kind !== 'serialize' ? [each.order.flatMap(membersOf)] : [],
    ),
  ];
  const found = new Set([primitive]);
  for (const each of found)
    for (const sequence of sequences.filter((candidate) => candidate.includes(each)))
      for (const next of sequence.slice(sequence.indexOf(each))) found.add(next);
  return found;
}

/** True if the configuration has a say in which of two runs comes first. The sequence of all other runs is chance. */
function areRelated(shape: Shape, one: OperationRun, other: OperationRun): boolean {
  const runs = [one, other];
  if (runs.some(({ operation }) => !['start', 'stop', 'promote', 'demote', 'off'].includes(operation))) return false;
  const parentOf = ({ resource }: OperationRun) =>
    shape.resources.find((each) => primitivesOf(each).includes(resource));
  const isLocal = (run: OperationRun): boolean => {
    const parent = parentOf(run);
    if (parent?.mode === undefined || run.operation === 'promote' || run.operation === 'demote') return false;
    const { ordered, interleave } = cloneOptionsOf(parent);
    return parentOf(one) === parentOf(other) ? !ordered : interleave;
  };
  if (one.node !== other.node && runs.some(isLocal)) return false;
  if (runs.some(({ resource }) => resource === POWER))
    return runs.some(({ operation }) => /start|promote/.test(operation));
  return orderedAfter(shape, one.resource).has(other.resource) || orderedAfter(shape, other.resource).has(one.resource);
}

function relationOf(one: OperationRun, other: OperationRun): string {
  const isBefore = one.endMs !== null && one.endMs <= other.beginMs;
  const isAfter = other.endMs !== null && other.endMs <= one.beginMs;
  if (!isBefore && !isAfter) return 'at the same time';
  // An ordered clone follows its instance numbers, and the configuration does not say which node has which number.
  const areSiblings = one.resource === other.resource && one.operation === other.operation && one.node !== other.node;
  if (areSiblings) return 'one at a time';
  return isBefore ? 'in this order' : 'in reverse order';
}

/**
 * Returns one line for each difference in the final state, in the sequence of operations of one resource on one node,
 * and in the order of two related operations. The last is compared only where the sequences are equal.
 */
export function differencesOf(shape: Shape, nyx: Log, pacemaker: Log): readonly string[] {
  const differences = [...contrast('final state', listOf(finalStateOf(nyx)), listOf(finalStateOf(pacemaker)))];
  const [ours, theirs] = [
    Map.groupBy(runsAfterSetup(nyx), instanceOf),
    Map.groupBy(runsAfterSetup(pacemaker), instanceOf),
  ];
  const twins: (readonly [OperationRun, OperationRun])[] = [];
  for (const instance of [...new Set([...ours.keys(), ...theirs.keys()])].toSorted()) {
    const [ourRuns, theirRuns] = [ours.get(instance) ?? [], theirs.get(instance) ?? []];
    const lines = contrast(instance, listOf(ourRuns.map(labelOf)), listOf(theirRuns.map(labelOf)));
    differences.push(...lines);
    if (lines.length === 0) twins.push(...ourRuns.map((run, index) => [run, theirRuns[index] ?? run] as const));
  }
  for (const [index, [one, theirOne]] of twins.entries()) {
    for (const [other, theirOther] of twins.slice(index + 1)) {
      if (!areRelated(shape, one, other)) continue;
      const subject = `${labelOf(one)} ${instanceOf(one)}, ${labelOf(other)} ${instanceOf(other)}`;
      differences.push(...contrast(subject, relationOf(one, other), relationOf(theirOne, theirOther)));
    }
  }
  return differences;
}
