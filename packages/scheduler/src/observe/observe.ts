/** The second stage of the scheduler: observes the slots and the nodes. */

import { type CompiledModel, compile } from '../compile/compile.ts';
import type { CompiledConstraints } from '../compile/constraints.ts';
import type { Slot } from '../compile/slot.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import { compareNames } from '../model/names.ts';
import { parseScore } from '../model/score.ts';
import { type FailureEffects, failureEffects, multipleActiveBans } from './bans.ts';
import { isActive, isFoundOff } from './instance-state.ts';
import { type LocatedCluster, type LocatedSlot, locate } from './locate.ts';
import { type NodeFindings, observeNode } from './nodes.ts';
import type { NodeRecords, Observation, ObservedSlot } from './observation.ts';
import { recordsOf } from './records.ts';
import { isKnown, type Report } from './reports.ts';

export interface ObservedCluster extends CompiledModel {
  /** In configuration order. The members of a group, and the slots of a clone instance, are adjacent. Removed slots come last. */
  readonly slots: readonly Slot[];
  readonly observation: Observation;
}

/** The input of the placement. */
export interface ConstrainedCluster extends ObservedCluster {
  readonly constraints: CompiledConstraints;
}

export function observe(compiled: CompiledModel): ObservedCluster {
  const located = locate(compiled);
  const { model } = located;
  const nodes = observeNodes(located);
  // Such a cluster could not recover from a lost node or a failed stop.
  const lacksFencing = model.options.fencingEnabled && model.fenceDevices.length === 0;
  const commons = new Map<readonly Report[], CommonFacts>();
  const slots = new Map<string, ObservedSlot>();
  for (const each of located.slots) {
    const { slot, own, shared, copies, migration, isBlocked, control } = each;
    const common = commons.get(shared) ?? commonFacts(model, nodes, slot, shared);
    commons.set(shared, common);
    slots.set(slot.id, {
      copies,
      knownOn: common.knownOn,
      records: own === shared ? common.records : recordsOfInstance(model, nodes, each, common.records),
      control: lacksFencing && control === 'managed' ? 'unmanaged' : control,
      isBlocked,
      migration,
      bans: each.isMultipleActive ? [...common.bans, ...multipleActiveBans(each)] : common.bans,
      failedOn: common.failedOn,
      promotionScores: common.promotionScores,
    });
  }
  const obsoleteFailures = [...commons.values()].flatMap((common) => common.obsoleteFailures);
  const recheckAtMs = nextChange(compiled, commons.keys());
  return {
    ...compiled,
    slots: located.slots.map(({ slot }) => slot),
    observation: { nodes, slots, obsoleteFailures, recheckAtMs },
  };
}

/** Returns the names of the nodes that must be fenced, or that are lost in a cluster without fencing. */
export function uncleanNodes(model: ClusterModel): readonly string[] {
  const nodes = observeNodes(locate(compile(model)));
  return model.nodes.flatMap(({ name, presence }) => (presence === 'lost' || nodes.get(name)?.fencing ? name : []));
}

function observeNodes(located: LocatedCluster): Observation['nodes'] {
  const { model, slots } = located;
  const byNode = new Map<string, NodeFindings>();
  const note = ({ node }: Report, findings: NodeFindings) =>
    byNode.set(node.name, { ...findings, ...byNode.get(node.name) });
  const seen = new Set<readonly Report[]>();
  for (const { slot, own, shared, control } of slots) {
    for (const report of own)
      if (report.node.presence === 'left' && control === 'managed' && isActive(report.state))
        note(report, { active: slot.id });
    for (const report of seen.has(shared) ? [] : shared) {
      if (report.isMerelyStopped) continue;
      if (demandsFencing(report)) note(report, { failed: report.recordedAs });
      if (report.failures.some(({ onFail }) => onFail === 'standby')) note(report, { hasStandbyFailure: true });
    }
    seen.add(shared);
  }
  // Fencing only serves the recovery of managed resources. One that only its node's maintenance mode holds still counts.
  const isUseful = slots.some(({ slot }) => slot.control === 'managed');
  const canFence = model.options.fencingEnabled && model.fenceDevices.length > 0 && isUseful;
  return new Map(
    model.nodes
      .toSorted((left, right) => compareNames(left.name, right.name))
      .map((node) => [node.name, observeNode(model, node, byNode.get(node.name) ?? {}, canFence)]),
  );
}

/** `on-fail: fence` says that the node is not to be trusted. Only finding the resource off without a stop disproves that. */
function demandsFencing({ failures, results, state }: Report): boolean {
  if (!failures.some(({ onFail }) => onFail === 'fence')) return false;
  const latest = results.at(-1);
  return !(state.kind === 'stopped' && latest && isFoundOff(latest.record));
}

/** The facts that the instances of an anonymous clone share. */
type CommonFacts = FailureEffects & Pick<ObservedSlot, 'knownOn' | 'records' | 'promotionScores'>;

function commonFacts(
  model: ClusterModel,
  nodes: Observation['nodes'],
  slot: Slot,
  reports: readonly Report[],
): CommonFacts {
  const isAnonymous = slot.instance?.clone.isUnique === false;
  const records = new Map<string, NodeRecords>();
  const knownOn = new Set<string>();
  for (const report of reports) {
    if (isKnown(report)) knownOn.add(report.node.name);
    if (report.isMerelyStopped && !isAnonymous && !slot.isRemoved) continue;
    const node = nodes.get(report.node.name);
    if (!node || (report.history === null && report.begun.length === 0)) continue;
    const found = recordsOf(model, node, slot, report);
    records.set(node.name, isAnonymous ? { ...found, definition: null, monitors: [] } : found);
  }
  const { bans, failedOn, obsoleteFailures } = failureEffects(model, nodes, slot, reports);
  const promotionScores = promotionScoresOf(nodes, slot, reports);
  return { knownOn, records, promotionScores, bans, failedOn, obsoleteFailures };
}

/** Adds the details of the node on which an instance of an anonymous clone is active. */
function recordsOfInstance(
  model: ClusterModel,
  nodes: Observation['nodes'],
  { slot, own: [report] }: LocatedSlot,
  common: ObservedSlot['records'],
): ObservedSlot['records'] {
  const node = report && nodes.get(report.node.name);
  return node ? new Map(common).set(node.name, recordsOf(model, node, slot, report)) : common;
}

/**
 * An agent sets `master-NAME`, with the name under which it runs. A CIB can have several names for an anonymous instance
 * on one node, and the active one comes first.
 */
function promotionScoresOf(
  nodes: Observation['nodes'],
  { id, primitive, instance }: Slot,
  reports: readonly Report[],
): ObservedSlot['promotionScores'] {
  const scores = new Map<string, number>();
  if (!instance?.clone.isPromotable) return scores;
  const byNode = Map.groupBy(reports, ({ node }) => node.name);
  for (const { name, attributes } of nodes.values()) {
    const here = byNode.get(name) ?? [];
    const recorded = [...here.filter(({ state }) => isActive(state)), ...here].map(({ recordedAs }) => recordedAs);
    const names = [...recorded, instance.clone.isUnique ? id : primitive.id];
    const [text = ''] = names.flatMap((each) => attributes.get(`master-${each}`) ?? []);
    const score = parseScore(text);
    if (score !== null) scores.set(name, score);
  }
  return scores;
}

function nextChange(
  { model, validUntilMs }: CompiledModel,
  reportsOfSlots: Iterable<readonly Report[]>,
): number | null {
  const moments = [validUntilMs ?? Infinity];
  for (const reports of reportsOfSlots)
    for (const { expiresAtMs } of reports) if (expiresAtMs < Infinity) moments.push(expiresAtMs);
  const first = moments.reduce(
    (earliest, atMs) => (atMs > model.nowMs ? Math.min(earliest, atMs) : earliest),
    Infinity,
  );
  return first === Infinity ? null : first;
}
