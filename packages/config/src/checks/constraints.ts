/** Validates constraints: their references must exist, and no two of them may be equal. */
import { nearestWord, t } from '@nyx/foundation';
import type { Condition } from '@nyx/scheduler';
import type { Path } from '../document/places.ts';
import { instancesNamed, listedNames, nodesNamed, orderedStep, quoted, stagesOf } from '../document/text-forms.ts';
import { scoreOf } from '../document/to-constraints.ts';
import { SCORE_INFINITY } from '../model/cluster-configuration.ts';
import { PREFERENCE_SCORE } from '../model/defaults.ts';
import { LIMITS } from '../model/limits.ts';
import type { PartialDocument } from '../schema/document-schema.ts';
import { type CheckContext, lineOf, pathName, readItems } from './check-context.ts';
import { nodeProblem } from './fencing.ts';
import { isPromotable, membersOf, readPrimitives, resourceIds } from './found-resources.ts';
import { checkOrderLoops } from './order-loops.ts';

type PartialConstraint = NonNullable<NonNullable<PartialDocument['constraints']>[number]>;
type PartialLocation = Extract<PartialConstraint, { readonly locate?: unknown }>;
type PartialColocation = Extract<PartialConstraint, { readonly colocate?: unknown } | { readonly separate?: unknown }>;
type PartialOrder = Extract<PartialConstraint, { readonly order?: unknown }>;

/** State shared by the constraint checks. */
interface ConstraintChecks {
  readonly context: CheckContext;
  readonly resources: ReadonlySet<string>;
  /** The path of each constraint seen so far, keyed by its meaning, with the defaults filled in. */
  readonly seen: Map<string, Path>;
}

export function checkConstraints(context: CheckContext): void {
  const { document } = context;
  const checks: ConstraintChecks = { context, resources: new Set(resourceIds(document)), seen: new Map() };
  if (!checkPairs(context)) return;
  for (const [index, constraint] of readItems(document.constraints)) {
    const path = ['constraints', index];
    if ('order' in constraint) checkStages(checks, path, constraint);
    else if ('colocate' in constraint)
      checkEach(checks, [...path, 'colocate'], constraint.colocate, 'with', constraint);
    else if ('separate' in constraint)
      checkEach(checks, [...path, 'separate'], constraint.separate, 'from', constraint);
    else checkLocation(checks, path, constraint as PartialLocation);
  }
  checkOrderLoops(context);
}

/**
 * True if the number of constraints is within the limit after each constraint that lists several resources is expanded
 * to one per resource or pair.
 */
function checkPairs({ document, places, problems }: CheckContext): boolean {
  let count = 0;
  for (const [index, constraint] of readItems(document.constraints)) {
    count += pairsOf(constraint);
    if (count <= LIMITS.constrainedPairs) continue;
    problems.report(places.value(['constraints', index]), {
      code: 'NYX_CONFIG_OUT_OF_RANGE',
      message: t`with ${pathName(['constraints', index])}, the constraints link more than the limit of ${LIMITS.constrainedPairs} pairs of resources`,
      allowed: t`at most ${LIMITS.constrainedPairs}`,
      remedy: t`Put related resources into groups, and constrain the groups.`,
    });
    return false;
  }
  return true;
}

function pairsOf(constraint: PartialConstraint): number {
  if ('order' in constraint) {
    const sizes = stagesOf(constraint.order ?? []).map(({ steps }) => steps.length);
    return sizes.slice(1).reduce((sum, size, index) => sum + size * (sizes[index] ?? 0), 0);
  }
  const lists = Object.values(constraint).filter((value) => Array.isArray(value));
  return lists[0]?.length ?? 1;
}

/** Normalizes one resource reference or a list of them to a list, with the path of each. */
function subjectsAt(path: Path, written: string | readonly (string | undefined)[] | undefined) {
  if (written === undefined) return [];
  if (typeof written === 'string') return [{ path, text: written }];
  return readItems(written).map(([index, text]) => ({ path: [...path, index] as Path, text }));
}

function checkLocation(checks: ConstraintChecks, path: Path, constraint: PartialLocation): void {
  const { context } = checks;
  const subjects = subjectsAt([...path, 'locate'], constraint.locate);
  for (const { path: place, text } of subjects) isKnown(checks, place, named(text));
  if (!checkDirection(context, path)) return;
  const key = constraint.prefer === undefined ? 'avoid' : 'prefer';
  const written = constraint[key];
  if (constraint['score-attribute'] !== undefined) checkScoreAttribute(context, path, constraint);
  if (written === undefined) return;
  const nodes = nodesNamed(written);
  for (const name of nodes === null ? [] : 'node' in nodes ? [nodes.node] : nodesInCondition(nodes.condition)) {
    const problem = nodeProblem(pathName([...path, key]), name, Object.keys(context.document.nodes ?? {}));
    if (problem) context.problems.report(context.places.value([...path, key]), problem);
  }
  for (const { text } of subjects) {
    if (key === 'avoid' && constraint['score-attribute'] === undefined)
      checkLastResort(context, path, text, constraint);
    if (constraint.discovery === 'never') checkMigration(context, path, text, constraint);
    const { score = PREFERENCE_SCORE, discovery = 'always' } = constraint;
    checkOnce(checks, path, [key, instancesNamed(text), nodes, score, constraint['score-attribute'], discovery]);
  }
}

/** Warns if `discovery: never` on a node that may run the resource turns off its live migration. */
function checkMigration(
  { document, places, problems }: CheckContext,
  path: Path,
  subject: string,
  { avoid, score }: PartialLocation,
): void {
  if (avoid !== undefined && score !== undefined && scoreOf(score) >= SCORE_INFINITY) return;
  const resource = instancesNamed(subject)?.resource ?? '';
  const owners = readPrimitives(document)
    .filter((each) => each.clone === null && (each.path[1] === resource || each.path.at(-1) === resource))
    .flatMap((each) => [each.path, each.path.slice(0, 2), ['defaults']]);
  if (!owners.some((owner) => places.has([...owner, 'live-migration']))) return;
  problems.report(places.value([...path, 'discovery']), {
    severity: 'warning',
    code: 'NYX_CONFIG_WITHOUT_EFFECT',
    message: t`${resource} is never live-migrated, because it may run on a node where it is not probed`,
    remedy: t`Remove \`discovery\`, or ban the node with \`avoid\` and \`score: must\`.`,
  });
}

/**
 * Warns if an `avoid` constraint without `must` still acts as a ban. The operator expects the node to be used as a last
 * resort, but a resource never starts on a node whose total score is negative.
 */
function checkLastResort(
  context: CheckContext,
  path: Path,
  subject: string,
  { avoid = '', score }: PartialLocation,
): void {
  const { document, places, problems } = context;
  const named = instancesNamed(subject);
  // Do not warn about a constraint on a role: the agent's promotion score is added to its score, so the total may be
  // positive.
  if (score === 'must' || named === null || named.role !== null) return;
  const preferred = readItems(document.constraints)
    .map(([, constraint]) => constraint as PartialLocation)
    .filter(({ locate, prefer }) => prefer !== undefined && [locate].flat().includes(subject))
    .reduce((sum, each) => sum + scoreOf(each['score-attribute'] ? 'must' : (each.score ?? PREFERENCE_SCORE)), 0);
  if (preferred >= (score ?? PREFERENCE_SCORE)) return;
  const nodes = nodesNamed(avoid);

  problems.report(places.key([...path, 'avoid']), {
    severity: 'warning',
    code: 'NYX_CONFIG_NO_LAST_RESORT',
    message: t`${pathName(path)} prevents ${quoted(named.resource)} from starting on the avoided nodes even if no other node is available, because no \`prefer\` outweighs it`,
    remedy:
      nodes !== null && 'node' in nodes
        ? t`To keep the avoided nodes as a last resort, prefer the other nodes instead, for example with \`prefer: node != ${nodes.node}\`. To ban the avoided nodes, write \`score: must\`.`
        : t`To keep the avoided nodes as a last resort, prefer the other nodes instead. To ban the avoided nodes, write \`score: must\`.`,
  });
}

/**
 * Rejects `score` or `avoid` together with `score-attribute`, because the attribute's value already supplies the score
 * and its sign.
 */
function checkScoreAttribute({ places, problems }: CheckContext, path: Path, constraint: PartialLocation): void {
  const key = constraint.score !== undefined ? 'score' : constraint.avoid !== undefined ? 'avoid' : null;
  if (key === null) return;
  problems.report(places.key([...path, key]), {
    code: 'NYX_CONFIG_WRONG_VALUE',
    message: t`${pathName(path)} has both \`${key}\` and \`score-attribute\``,
    allowed: t`\`score-attribute\` with \`prefer\` only; a negative attribute value means that the node is avoided`,
    remedy: key === 'score' ? t`Remove one of the two.` : t`Write \`prefer\` instead of \`avoid\`.`,
  });
}

/** Returns the node names that a condition tests for. */
export function nodesInCondition(condition: Condition): readonly string[] {
  if (condition.kind === 'and' || condition.kind === 'or') return condition.parts.flatMap(nodesInCondition);
  const isName = condition.kind === 'attribute' && condition.attribute === '#uname' && condition.comparison === 'eq';
  return isName && condition.value !== undefined ? [condition.value] : [];
}

/** A resource named in a constraint. `needsRoles` means that the constraint requires a promotable resource. */
interface Subject {
  readonly resource: string;
  readonly needsRoles: boolean;
}

function named(text: string | undefined): Subject | null {
  const instances = text === undefined ? null : instancesNamed(text);
  return instances && { resource: instances.resource, needsRoles: instances.role !== null };
}

/** Reports a resource that does not exist, or that must be promotable and is not. False if it reported one. */
function isKnown({ context, resources }: ConstraintChecks, path: Path, subject: Subject | null): boolean {
  if (subject === null) return true;
  const { resource, needsRoles } = subject;
  if (!resources.has(resource)) {
    reportUnknownResource(context, path, resource, [...resources]);
    return false;
  }
  if (!needsRoles || isPromotable(context.document, resource)) return true;
  context.problems.report(context.places.value(path), {
    code: 'NYX_CONFIG_WRONG_VALUE',
    message: t`${pathName(path)} refers to a role, but ${quoted(resource)} is not promotable`,
    allowed: t`a resource with \`promotable\``,
    remedy: t`Write ${quoted(resource)} without a role, or make it promotable.`,
  });
  return false;
}

/** Checks each dependent resource of a colocation against the resource under `with` or `from`. */
function checkEach(
  checks: ConstraintChecks,
  path: Path,
  written: string | readonly (string | undefined)[] | undefined,
  key: 'with' | 'from',
  constraint: PartialColocation & { readonly with?: string | undefined; readonly from?: string | undefined },
): void {
  const whole = path.slice(0, -1);
  const primary = named(constraint[key]);
  const isOtherKnown = isKnown(checks, [...whole, key], primary);
  for (const subject of subjectsAt(path, written)) {
    const dependent = named(subject.text);
    if (!isKnown(checks, subject.path, dependent) || !isOtherKnown || !dependent || !primary) continue;
    if (reportWithin(checks.context, [...whole, key], dependent.resource, primary.resource)) continue;
    const both = [subject.text, constraint[key] ?? ''].map(instancesNamed);
    checkOnce(checks, whole, [key, ...both, constraint.score ?? 'must', constraint.by, constraint.influence]);
  }
}

function checkStages(checks: ConstraintChecks, path: Path, constraint: PartialOrder): void {
  const { order = [], kind = 'mandatory', symmetrical = kind !== 'serialize' } = constraint;
  const stages = stagesOf(order);
  let before: readonly string[] = [];
  for (const [index, { steps, isOneEnough }] of stages.entries()) {
    const place = [...path, 'order', index];
    if (isOneEnough) checkActions(checks.context, place, steps);
    const known = steps.flatMap((text) => {
      const step = orderedStep(text);
      const needsRoles = step?.action === 'promote' || step?.action === 'demote';
      return step !== null && isKnown(checks, place, { resource: step.resource, needsRoles }) ? [step.resource] : [];
    });
    for (const resource of known) before.some((earlier) => reportWithin(checks.context, place, earlier, resource));
    before = known;
  }
  const subject = stages.map(({ steps, isOneEnough }) => [isOneEnough, ...steps.map(orderedStep)]);
  checkOnce(checks, path, ['order', subject, kind, symmetrical]);
}

/** Checks that all alternatives under `any` in an order constraint have the same action. */
function checkActions({ places, problems }: CheckContext, path: Path, steps: readonly string[]): void {
  const actions = new Set(steps.flatMap((text) => orderedStep(text)?.action ?? []));
  if (actions.size < 2) return;
  problems.report(places.value(path), {
    code: 'NYX_CONFIG_WRONG_VALUE',
    message: t`${pathName(path)} mixes different actions: ${listedNames([...actions])}`,
    allowed: t`steps with the same action`,
    remedy: t`Write a separate order constraint for each action.`,
  });
}

/** Reports a constraint between a resource and itself or its own group. True if it reported one. */
function reportWithin(context: CheckContext, path: Path, one: string, other: string): boolean {
  const isWithin = (outer: string, inner: string): boolean =>
    outer === inner || membersOf(context.document, outer).includes(inner);
  if (!isWithin(one, other) && !isWithin(other, one)) return false;
  context.problems.report(context.places.value(path), {
    code: 'NYX_CONFIG_CONSTRAINT_WITHIN',
    message:
      one === other
        ? t`${pathName(path)} relates ${quoted(one)} to itself`
        : t`${quoted(one)} and ${quoted(other)} are a group and one of its members`,
    allowed: t`two resources, neither of which contains the other`,
    remedy: t`Name another resource, or remove the constraint. A group already colocates and orders its members.`,
  });
  return true;
}

function reportUnknownResource(context: CheckContext, path: Path, id: string, known: readonly string[]): void {
  const near = nearestWord(id, known);
  context.problems.report(context.places.value(path), {
    code: 'NYX_CONFIG_UNKNOWN_REFERENCE',
    message: t`${pathName(path)} refers to the unknown resource ${quoted(id)}`,
    allowed: known.length === 0 ? t`a resource ID (no resources are defined)` : listedNames(known),
    remedy: near === null ? t`Correct the name, or add the resource.` : t`Did you mean ${quoted(near)}?`,
  });
}

/** True if the location constraint has exactly one of `prefer` and `avoid`. Reports an error otherwise. */
function checkDirection({ places, problems }: CheckContext, path: Path): boolean {
  const [prefers, avoids] = ['prefer', 'avoid'].map((key) => places.has([...path, key]));
  if (prefers !== avoids) return true;
  problems.report(prefers ? places.key([...path, 'avoid']) : places.value(path), {
    code: prefers ? 'NYX_CONFIG_WRONG_VALUE' : 'NYX_CONFIG_MISSING_KEY',
    message: prefers
      ? t`${pathName(path)} has both \`prefer\` and \`avoid\``
      : t`${pathName(path)} has neither \`prefer\` nor \`avoid\``,
    allowed: t`one of \`prefer\` and \`avoid\``,
    remedy: prefers ? t`Write two constraints, or remove one key.` : t`Add \`prefer\` or \`avoid\` with a node name.`,
  });
  return false;
}

/** Reports a constraint that equals an earlier one. Any others apply together, such as a ban of a preferred node. */
function checkOnce({ context, seen }: ConstraintChecks, path: Path, meaning: readonly unknown[]): void {
  const key = JSON.stringify(meaning);
  const other = seen.get(key);
  if (other === undefined) {
    seen.set(key, path);
    return;
  }
  context.problems.report(context.places.value(path), {
    code: 'NYX_CONFIG_DUPLICATE_CONSTRAINT',
    message: t`${pathName(path)} repeats ${pathName(other)} (${lineOf(context, context.places.value(other))})`,
    remedy: t`Keep only one of the two constraints.`,
  });
}
