/** Predicts the effect of a change by comparing the plan with the change against the plan without it. */
import { t } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import { configuredTree } from '../model/resource-tree.ts';
import type { Schedule, SummaryEntry, SummaryVerb } from '../plan/schedule.ts';
import { schedule } from '../schedule.ts';
import { stripInstance } from '../state/names.ts';
import { attributesSet } from './diagnosis/attribute-sources.ts';
import { causesToReasons } from './diagnosis/cause.ts';
import { whyChanged } from './diagnosis/changes.ts';
import { PlanIndex } from './diagnosis/plan-index.ts';
import { changeWords, reasonWords } from './words.ts';

export interface Consequences {
  /** The actions that are scheduled only because of the change, fencing first. */
  readonly changes: readonly {
    /** For example `restart web on a: its parameters have changed`. */
    readonly sentence: string;
    /** True if the action interrupts a running resource or node, even briefly. */
    readonly interrupts: boolean;
  }[];
  /** The resources that the change would newly block, each with the reason. */
  readonly blocked: readonly { readonly resource: string; readonly sentence: string }[];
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

/**
 * Returns the effects of changing the cluster from `before` to `changed`. With `unblocks`, the actions that were already
 * planned count too, because they were waiting for this change. Throws the same errors as `schedule`.
 */
export function consequences(before: ClusterModel, changed: ClusterModel, { unblocks = false } = {}): Consequences {
  const after = withoutAttributes(changed, attributesSet(before), attributesSet(changed));
  const without = schedule(before);
  const planned = schedule(after);
  const lookup = new PlanIndex(after, planned);
  const known = new Set(unblocks ? [] : without.summary.map(changeWords));
  const blocked = new Set(blockedIn(without).map(({ resource }) => resource));
  const configured = new Set(after.resources.flatMap(configuredTree).map(({ id }) => id));
  return {
    changes: planned.summary
      .filter((entry) => !known.has(changeWords(entry)))
      .map((entry) => ({
        sentence: sentenceOf(lookup, entry, configured),
        interrupts: !entry.blocked && INTERRUPTING.has(entry.verb),
      })),
    blocked: blockedIn(planned).filter(({ resource }) => !blocked.has(resource)),
  };
}

const blockedIn = (plan: Schedule): Consequences['blocked'] =>
  plan.blocked.map(({ resource, reason }) => ({ resource, sentence: reasonWords(reason) }));

/**
 * Removes the transient attributes that are in `before` but not in `after`. A resource agent deletes its node attribute
 * when it stops.
 */
function withoutAttributes(model: ClusterModel, before: ReadonlySet<string>, after: ReadonlySet<string>): ClusterModel {
  const left = (attributes: Readonly<Record<string, string>>): Readonly<Record<string, string>> =>
    Object.fromEntries(Object.entries(attributes).filter(([name]) => !before.has(name) || after.has(name)));
  const nodes = model.nodes.map((node) => ({ ...node, transientAttributes: left(node.transientAttributes) }));
  return { ...model, nodes };
}

/** Describes a planned change and, if it interrupts a running resource, its cause. */
function sentenceOf(lookup: PlanIndex, entry: SummaryEntry, configured: ReadonlySet<string>): string {
  const { resource, reason, verb } = entry;
  const isRemoved = resource !== null && !configured.has(stripInstance(resource));
  if (isRemoved) return t`${changeWords(entry)}: it is no longer configured`;
  const isPlain = resource === null || !INTERRUPTING.has(verb) || reason === 'resource definition change';
  const [cause] = isPlain ? [] : causesToReasons(whyChanged(lookup, resource));
  if (cause) return `${changeWords(entry)}: ${cause.sentence}`;
  return reason === null || verb === 'Fence' ? changeWords(entry) : `${changeWords(entry)}: ${reasonWords(reason)}`;
}
