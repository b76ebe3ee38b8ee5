/** Compares the answers of two builds of Nyx to one input. */
import { isDeepStrictEqual } from 'node:util';
import type { Planned, PlannedInstance } from './answer.ts';
import { type Difference, fault, question, without } from './difference.ts';
import { compareFacts, outcomeOf } from './outcome.ts';
import { primitiveOf, type Relations } from './relations.ts';
import { followersOf, type Step } from './step.ts';
import { CHANGING, compareWaits, FALLING, keyOf, keysToBegin } from './waits.ts';

export function compareBuilds(theirs: Planned, ours: Planned, relations: Relations): readonly Difference[] {
  const both = <T>(read: (answer: Planned) => T): [T, T] => [read(theirs), read(ours)];
  const keysOf = (steps: readonly Step[]) => steps.map((step) => keyOf(step, relations));
  const labeled = (label: string, differences: readonly Difference[]) =>
    differences.map((each) => ({ ...each, kind: `${label}: ${each.kind}` }));
  const firstSteps = compareFacts(...both((answer) => keysOf(stepsOf(answer))));
  return [
    ...labeled('outcome', [
      ...compareFacts(...both((answer) => outcomeOf(answer, relations))),
      ...compareFacts(...both((answer) => keysOf(answer.monitorsAtEnd))),
      ...(theirs.hasSettled && !ours.hasSettled ? [fault('does not settle', 'the other build does')] : []),
      ...(ours.hasSettled && !theirs.hasSettled ? [question('settles', 'the other build does not')] : []),
    ]),
    ...labeled('first plan', [
      ...firstSteps.map((each) => ({ ...each, isFault: each.kind.startsWith('fence ') })),
      ...stepsDespiteBlock(theirs, ours, relations),
      ...compareWaits(theirs.firstPlan, ours, relations),
    ]),
    ...labeled('agents', [
      ...compareArguments(theirs, ours, relations),
      ...compareVariables(...both((answer) => notificationVariables(answer, relations))),
    ]),
  ];
}

const stepsOf = ({ firstPlan }: Planned): readonly Step[] => firstPlan.steps.filter((step) => step !== null);

/** Returns a fault for each step of our first plan that the other build withholds, because its instance is blocked. */
function stepsDespiteBlock(theirs: Planned, ours: Planned, relations: Relations): readonly Difference[] {
  const blocked = theirs.instances.filter(({ isBlocked }) => isBlocked);
  const allowed = new Set(stepsOf(theirs).map((step) => keyOf(step, relations)));
  const isOf = (step: Step, { resource, currentNodes, nextNode }: PlannedInstance): boolean =>
    relations.nameOf(resource) === relations.nameOf(step.resource) &&
    (!relations.isAnonymous(resource) || [...currentNodes, nextNode].includes(step.node));
  const toBegin = keysToBegin(ours, relations);
  return stepsOf(ours)
    .filter((step) => CHANGING.includes(step.verb) && blocked.some((instance) => isOf(step, instance)))
    .flatMap((step) => {
      const key = keyOf(step, relations);
      if (allowed.has(key) || !toBegin.has(key)) return [];
      if (FALLING.includes(step.verb) && relations.mustStopAll)
        return [question(`begins a blocked ${step.verb} without quorum`, key)];
      if (step.verb === 'stop' && relations.isTargetOfFailedMigration(step))
        return [question('begins a blocked stop after a failed migration', key)];
      const instances = blocked.filter((instance) => isOf(step, instance));
      if (instances.every((instance) => followsFencing(step, instance, ours)))
        return [question(`begins a blocked ${step.verb} after fencing`, key)];
      if (instances.every((instance) => isApartFromUnmanaged(step, instance, relations)))
        return [question(`begins a blocked ${step.verb} apart from an unmanaged member`, key)];
      return followsAbsentStart(step, ours, relations)
        ? [question(`begins a ${step.verb} that is ordered after an absent start`, key)]
        : [fault(`begins a blocked ${step.verb}`, key)];
    });
}

/** True if the step waits for the fencing of each node that the instance is on. That ends whatever has blocked it there. */
function followsFencing(step: Step, { currentNodes }: PlannedInstance, { firstPlan }: Planned): boolean {
  const followers = followersOf(firstPlan);
  const isAwaited = (node: string): boolean =>
    firstPlan.steps.some(
      (each, index) =>
        each?.verb === 'fence' && each.node === node && followers[index]?.has(firstPlan.steps.indexOf(step)),
    );
  return currentNodes.length > 0 && currentNodes.every(isAwaited);
}

/** An unmanaged member of a group can be using only the members on its own node. */
function isApartFromUnmanaged(
  step: Step,
  { resource, top, currentNodes }: PlannedInstance,
  relations: Relations,
): boolean {
  const unmanaged = relations
    .primitivesIn(top)
    .filter((id) => id !== primitiveOf(resource) && relations.isUnmanaged(id));
  const hasOne = (node: string): boolean => relations.activeOn(node).some((id) => unmanaged.includes(primitiveOf(id)));
  const left = FALLING.includes(step.verb) ? [step.node] : currentNodes;
  return left.length > 0 && relations.nodes.some(hasOne) && !left.some(hasOne);
}

/** An order with a stop or a demotion only defines a sequence, so it needs no start that the plan does not have. */
const followsAbsentStart = (step: Step, ours: Planned, relations: Relations): boolean =>
  FALLING.includes(step.verb) &&
  ours.instances.some(({ resource }) =>
    ['start', 'promote'].some(
      (verb) =>
        relations.isOrdered('mandatory', { verb, resource, node: step.node }, step) &&
        !stepsOf(ours).some((each) => each.verb === verb && each.resource === resource),
    ),
  );

function compareArguments(theirs: Planned, ours: Planned, relations: Relations): readonly Difference[] {
  const byKey = ({ firstPlan, arguments: values }: Planned) =>
    Map.groupBy(
      firstPlan.steps.flatMap((step, index) =>
        step && !relations.isFenceDevice(step.resource) ? [{ step, values: values[index] ?? {} }] : [],
      ),
      ({ step }) => keyOf(step, relations),
    );
  const expected = byKey(theirs);
  return [...byKey(ours)].flatMap(([key, actions]) =>
    actions.flatMap(({ step, values }) => {
      // Two anonymous instances on one node have the same key.
      const partners = expected.get(key) ?? [];
      const wanted = (partners.find((each) => each.values.recordedAs === values.recordedAs) ?? partners[0])?.values;
      return Object.entries(wanted ?? {})
        .filter(([name, value]) => !isDeepStrictEqual(value, values[name]))
        .map(([name, value]) =>
          question(
            `${name} of ${step.verb}`,
            `${key}: ${JSON.stringify(value)} became ${JSON.stringify(values[name])}`,
          ),
        );
    }),
  );
}

/**
 * Returns the entries of the lists that the manager takes from a plan for the variables `CRM_meta_notify_*`, such as
 * `promoted db @n1`. See `packages/crm/src/dc/planning/instance-lists.ts`.
 */
function notificationVariables(answer: Planned, relations: Relations): readonly string[] {
  const isNotified = ({ resource }: { readonly resource: string }): boolean =>
    relations.cloneOf(resource) !== null && relations.isSet(resource, 'notify');
  const planned = stepsOf(answer).filter((step) => isNotified(step) && CHANGING.includes(step.verb));
  const instances = answer.instances.filter(isNotified);
  const present = instances.flatMap(({ resource, currentRole, currentNodes }) => {
    const name = relations.nameOf(resource);
    return currentNodes.length === 0
      ? [`inactive ${name}`]
      : currentNodes.map((node) => `${currentRole.toLowerCase()} ${name} @${node}`);
  });
  const available = instances.flatMap(({ top, availableNodes }) =>
    availableNodes.map((node) => `available ${top} @${node}`),
  );
  return [...planned.map((step) => keyOf(step, relations)), ...present, ...new Set(available)];
}

const compareVariables = (theirs: readonly string[], ours: readonly string[]): readonly Difference[] => [
  ...without(theirs, ours).map((entry) => question(`notification list ${entry.split(' ')[0]}`, `only there: ${entry}`)),
  ...without(ours, theirs).map((entry) => question(`notification list ${entry.split(' ')[0]}`, `only here: ${entry}`)),
];
