/** Predicts the effect of a change by comparing the plans with the change against the plans without it. */
import { joinClauses, listed, t } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import { stripInstance } from '../model/names.ts';
import type { Schedule, SummaryEntry, SummaryVerb } from '../plan/schedule.ts';
import { causesToReasons } from './diagnosis/cause.ts';
import { whyChanged } from './diagnosis/changes.ts';
import { PlanIndex } from './diagnosis/plan-index.ts';
import { stoppedOnPurpose } from './diagnosis/requests.ts';
import { changeWords, isMove, reasonWords } from './words.ts';

export interface Consequences {
  /** The actions that are scheduled only because of the change. Each plan has one entry for each fenced node, then for each service. */
  readonly changes: readonly {
    /** For example `restart web on a: its parameters have changed`. */
    readonly sentence: string;
    /** True if an action interrupts a running resource or node, even briefly. */
    readonly interrupts: boolean;
    /** The action of each primitive or instance with its cause, if the sentence summarizes several. */
    readonly actions: readonly string[] | null;
  }[];
  /** The resources that the change would newly block, each with the reason. */
  readonly blocked: readonly { readonly resource: string; readonly sentence: string }[];
  /** Added by the manager: why the real actions may differ. */
  readonly uncertainty: string | null;
  /** Added by the manager: the floating addresses that are active now, and would be on no node afterward. */
  readonly removedAddresses: readonly string[];
}

/** A plan, and the model that it was made from. */
export interface Planned {
  readonly model: ClusterModel;
  readonly plan: Schedule;
}

/** The plans that follow each other until the cluster is idle. */
type Plans = readonly [Planned, ...Planned[]];

interface Options {
  /** The actions that were already planned count too, because they were waiting for this change. */
  readonly unblocks?: boolean;
  /** The top-level resources of each service, its own first. Any other top-level resource is reported by itself. */
  readonly services?: readonly (readonly string[])[];
  /** The primitives of the new configuration. A retired one among them stops only to start with its new definition. */
  readonly configured?: ReadonlySet<string>;
}

const INTERRUPTING: ReadonlySet<SummaryVerb> = new Set<SummaryVerb>([
  'Stop',
  'Move',
  'Restart',
  'Recover',
  'Demote',
  'Re-promote',
  'Fence',
]);

const interrupts = ({ blocked, verb }: SummaryEntry): boolean => !blocked && INTERRUPTING.has(verb);

/** Returns what the plans `changed` do, and the plans `unchanged` do not. */
export function consequences(
  unchanged: Plans,
  changed: Plans,
  options: Options = {},
): Pick<Consequences, 'changes' | 'blocked'> {
  const { unblocks = false } = options;
  const known = new Set(unblocks ? [] : unchanged.flatMap(({ plan }) => plan.summary.map(changeWords)));
  const stopped = new Set(stoppedIn(unchanged[0].model));
  const requested = stoppedIn(changed[0].model).filter((id) => !stopped.has(id));
  const changes = changed.flatMap((planned) => {
    const entries = planned.plan.summary.filter((entry) => !known.has(changeWords(entry)));
    for (const entry of entries) known.add(changeWords(entry));
    return entries.length === 0 ? [] : changesOf(planned, entries, requested, options);
  });
  const blocked = new Set(blockedIn(unchanged).map(({ resource }) => resource));
  return { changes, blocked: blockedIn(changed).filter(({ resource }) => !blocked.has(resource)) };
}

const stoppedIn = ({ overrides = [] }: ClusterModel): readonly string[] =>
  overrides.flatMap(({ kind, resource }) => (kind === 'stop' && resource) || []);

/** `requested` are the resources that the previewed command stops. */
function changesOf(
  { model, plan }: Planned,
  entries: readonly SummaryEntry[],
  requested: readonly string[],
  { services = [], configured = new Set() }: Options,
): Consequences['changes'] {
  const lookup = new PlanIndex(model, plan);
  const retired = new Set(model.retired);
  const removed = retired.difference(configured);
  const tops = new Map(plan.assignment.resources.map(({ resource, top }) => [resource, top]));
  // The command needs no explanation, and this one would say that it has been run.
  const omitted = new Set<string | null>(
    causesToReasons(requested.map((id) => stoppedOnPurpose(lookup, id))).map(({ sentence }) => sentence),
  );
  const steps = entries.map((entry) => {
    const cause = causeOf(lookup, entry, retired, removed);
    return {
      entry,
      top: tops.get(entry.resource ?? '') ?? changeWords(entry),
      cause: omitted.has(cause) ? null : cause,
    };
  });
  return byService(steps, services).map(({ own, all }) => ({
    sentence: summarize(lookup, own, removed),
    interrupts: all.some(({ entry }) => interrupts(entry)),
    actions: all.length > 1 ? all.map(({ entry, cause }) => withCause(changeWords(entry), cause)) : null,
  }));
}

/** A resource that only an earlier plan blocks has merely waited. */
const blockedIn = (plans: Plans): Consequences['blocked'] =>
  (plans.at(-1)?.plan.blocked ?? []).map(({ resource, reason }) => ({ resource, sentence: reasonWords(reason) }));

/** Returns the cause of a planned change, if it is worth telling. */
function causeOf(
  lookup: PlanIndex,
  entry: SummaryEntry,
  retired: ReadonlySet<string>,
  removed: ReadonlySet<string>,
): string | null {
  const { resource, reason, verb } = entry;
  const id = stripInstance(resource ?? '');
  if (removed.has(id)) return t`it is no longer configured`;
  if (retired.has(id)) return t`${id} stops first, so that its new definition can take effect`;
  const isPlain = resource === null || !INTERRUPTING.has(verb) || reason?.code === 'parameters-changed';
  const [cause] = isPlain ? [] : causesToReasons(whyChanged(lookup, resource));
  return cause?.sentence ?? (reason === null || verb === 'Fence' ? null : reasonWords(reason));
}

const withCause = (change: string, cause: string | null): string => (cause === null ? change : t`${change}: ${cause}`);

interface Step {
  readonly entry: SummaryEntry;
  readonly top: string;
  readonly cause: string | null;
}

/** A resource that only supports a service, such as its disk, is part of that service's entry if both change. */
function byService(steps: readonly Step[], services: readonly (readonly string[])[]) {
  const byTop = Map.groupBy(steps, ({ top }) => top);
  const changed = services.filter(([id = '']) => byTop.has(id));
  // Later entries win: a service stands for itself, and otherwise the first changed service that has the part.
  const owners = new Map([
    ...changed.toReversed().flatMap((parts) => parts.map((part) => [part, parts[0]] as const)),
    ...services.map(([id]) => [id, id] as const),
  ]);
  const serviceOf = (top: string): string => owners.get(top) ?? top;
  return [...Map.groupBy(steps, ({ top }) => serviceOf(top))].map(([id, all]) => ({ own: byTop.get(id) ?? [], all }));
}

/** Describes the steps of one top-level resource, with the first cause. A group stands for all its members. */
function summarize(lookup: PlanIndex, steps: readonly Step[], gone: ReadonlySet<string>): string {
  const [first] = steps;
  if (!first || steps.length === 1) return first ? withCause(changeWords(first.entry), first.cause) : '';
  const basesOf = (names: readonly (string | null)[]) => [...new Set(names.map((name) => stripInstance(name ?? '')))];
  const memberCount = basesOf(lookup.members(first.top).map(({ resource }) => resource)).length;
  const alike = Map.groupBy(
    steps.map(({ entry }) => entry),
    (entry) => changeWords({ ...entry, resource: first.top, ...(!isMove(entry) && { fromNode: null, toNode: null }) }),
  );
  const clauses = [...alike.values()].flatMap((entries) => {
    const names = basesOf(entries.map(({ resource }) => resource));
    const resource = names.length === memberCount ? first.top : listed(names);
    const nodes = listed([...new Set(entries.flatMap(({ fromNode, toNode }) => toNode ?? fromNode ?? []))]);
    return entries
      .slice(0, 1)
      .map((entry) => changeWords({ ...entry, resource, ...(!isMove(entry) && { fromNode: nodes, toNode: nodes }) }));
  });
  const changed = basesOf(steps.map(({ entry }) => entry.resource));
  const removed = changed.filter((id) => gone.has(id));
  if (removed.length > 0 && removed.length < changed.length)
    return withCause(joinClauses(clauses), t`the configuration no longer has ${listed(removed)}`);
  const { entry, cause } = steps.find((step) => step.cause !== null) ?? first;
  // The cause of a single action says "its parameters", which is ambiguous next to several names.
  const isEdited = entry.reason?.code === 'parameters-changed';
  const edited = t`the parameters of ${stripInstance(entry.resource ?? '')} have changed`;
  return withCause(joinClauses(clauses), isEdited ? edited : cause);
}
