/**
 * Traces the planned actions on a resource back to their cause: a failure, a node's state, another resource or a better
 * node.
 */

import { listed, t } from '@nyx/foundation';
import { stripInstance } from '../../model/names.ts';
import type { PlanReason } from '../../model/plan-reason.ts';
import type { ResourceAssignment, SummaryEntry } from '../../plan/schedule.ts';
import { reasonWords } from '../words.ts';
import { type Cause, mergeCauses, plainCause, remedy } from './cause.ts';
import { failureCause, failureOn } from './failures.ts';
import { describeOutcome } from './outcome.ts';
import { candidateOn, informativeCauses, whyBanned, whyNotChosen, whyNotPromoted, whyNowhere } from './places.ts';
import type { PlanIndex } from './plan-index.ts';
import { preferenceCauses } from './ranking.ts';
import { plannedNodes } from './root-causes.ts';
import { whyUnmanaged } from './unmanaged.ts';

/** Returns the causes of all planned changes to the resource. Empty if there are none, or only an ordinary start. */
export function whyChanged(lookup: PlanIndex, resource: string): readonly Cause[] {
  return lookup.questions.ask(`${resource} changes`, () => {
    const members = new Map(lookup.members(resource).map((member) => [member.resource, member]));
    // List recoveries first: a failure is the most informative cause, and other changes often follow from it.
    const entries = lookup.plan.summary.toSorted(
      (left, right) => Number(right.verb === 'Recover') - Number(left.verb === 'Recover'),
    );
    return informativeCauses(
      mergeCauses(
        entries.flatMap((entry) => {
          const member = members.get(entry.resource ?? '');
          if (!member) return [];
          const causes = causesOf(lookup, member, entry);
          return causes.length > 0 ? causes : unrecordedCauses(lookup, member, entry);
        }),
      ),
    );
  });
}

function causesOf(lookup: PlanIndex, member: ResourceAssignment, entry: SummaryEntry): readonly Cause[] {
  const { verb, fromNode, toNode, reason } = entry;
  if (member.currentNodes.length > 1 && !lookup.cloneOf(member.resource)) return [multipleActiveCause(lookup, member)];
  if (reason !== null) {
    const named = becauseOf(lookup, member, reason);
    if (named.length > 0) return [...whyLeaves(lookup, member, entry), ...named];
  }
  if (fromNode !== null && fromNode !== toNode) {
    if (toNode === null) return whyStopped(lookup, member, fromNode);
    const kept = whyBanned(lookup, member, fromNode);
    const causes =
      kept.length > 0 ? kept : whyNotChosen(lookup, member, fromNode).map((cause) => followed(lookup, cause));
    return verb === 'Move' ? [...causes, ...notMigrated(lookup, member)] : causes;
  }
  if (verb === 'Recover' && fromNode !== null) {
    const failure = failureOn(lookup, member.resource, fromNode);
    return failure ? [failureCause(failure)] : [];
  }
  if (verb === 'Re-promote' && fromNode !== null) {
    const failure = failureOn(lookup, member.resource, fromNode);
    return failure ? [failureCause(failure)] : [];
  }
  if (verb === 'Demote' && fromNode !== null) {
    const causes = whyNotPromoted(lookup, member.top, fromNode);
    return causes.length === 0 && !lookup.model.quorate ? [withoutQuorum(lookup)] : causes;
  }
  return verb === 'Start' && toNode !== null ? preferencesFor(lookup, member, toNode) : [];
}

/** A recovery or a move whose start is blocked appears as a stop, with the reason of the start. Returns that of the stop. */
function whyLeaves(lookup: PlanIndex, member: ResourceAssignment, entry: SummaryEntry): readonly Cause[] {
  const { verb, fromNode, blocked, reason } = entry;
  if (verb !== 'Stop' || blocked || fromNode === null || reason?.code !== 'unrunnable') return [];
  const banned = member.nextNode === fromNode ? [] : whyBanned(lookup, member, fromNode);
  const failure = banned.length === 0 ? failureOn(lookup, member.resource, fromNode) : null;
  return failure ? [failureCause(failure)] : banned;
}

/** Finds the causes of a change for which the plan records neither a reason nor a score. */
function unrecordedCauses(lookup: PlanIndex, member: ResourceAssignment, entry: SummaryEntry): readonly Cause[] {
  const { verb, fromNode, blocked } = entry;
  if (verb !== 'Stop' && !blocked) return [];
  if (fromNode === null) return [];
  const banned = whyBanned(lookup, member, fromNode);
  if (lookup.verdict(fromNode)?.unclean) return lookup.model.quorate ? banned : [...banned, withoutQuorum(lookup)];
  const failure = banned.length === 0 ? failureOn(lookup, member.resource, fromNode) : null;
  return failure ? [failureCause(failure)] : banned;
}

const changedParameters = ({ resource }: ResourceAssignment): Cause =>
  plainCause(t`the parameters of ${stripInstance(resource)} have changed since it was started`);

function multipleActiveCause(lookup: PlanIndex, { resource, currentNodes }: ResourceAssignment): Cause {
  const policy = lookup.settings(resource).multipleActive;
  const base = stripInstance(resource);
  return plainCause(
    t`${base} is active on ${listed(currentNodes)} but may run on only one node (multiple-active is ${policy})`,
    {
      remedy: remedy({
        instructions: t`find out what started ${base} outside the cluster; usually it is a systemd service that is enabled at boot`,
      }),
    },
  );
}

const followed = (lookup: PlanIndex, cause: Cause): Cause =>
  cause.primary === undefined ? cause : { ...cause, behind: whyChanged(lookup, cause.primary) };

/**
 * Explains why a resource that allows live migration is stopped and started instead: it is ordered after a resource
 * that also changes.
 */
function notMigrated(lookup: PlanIndex, { resource }: ResourceAssignment): readonly Cause[] {
  if (!lookup.settings(resource).liveMigration) return [];
  const changing = lookup.plan.summary.flatMap((entry) => entry.resource ?? []);
  const [order] = lookup.model.constraints.orders.flatMap((each) =>
    'sets' in each || !lookup.refersTo(each.then, resource) || !changing.some((id) => lookup.refersTo(each.first, id))
      ? []
      : [each],
  );
  if (!order) return [];
  return [
    plainCause(
      t`${stripInstance(resource)} cannot be live-migrated: it depends on ${order.first} (constraint ${order.id}), which is also changing state`,
    ),
  ];
}

/**
 * Explains a stop. A clone instance may stop because of its own node or the instance limit; any other resource stops
 * because no node can run it.
 */
function whyStopped(lookup: PlanIndex, member: ResourceAssignment, node: string): readonly Cause[] {
  const kept = lookup.cloneOf(member.resource) ? whyBanned(lookup, member, node) : [];
  return kept.length > 0 ? kept : whyNowhere(lookup, member.resource);
}

/** Converts the reason that the scheduler recorded for an action into causes. */
function becauseOf(lookup: PlanIndex, member: ResourceAssignment, reason: PlanReason): readonly Cause[] {
  switch (reason.code) {
    case 'required':
    case 'unrunnable':
      return becauseOfOrder(lookup, member, reason);
    case 'too-few':
      return tooFewBefore(lookup, member, reason.constraint);
    case 'parameters-changed':
      return [changedParameters(member)];
    case 'no-quorum':
    case 'quorum-freeze':
      return [withoutQuorum(lookup)];
    case 'no-node':
      return [];
    default:
      return [plainCause(reasonWords(reason))];
  }
}

function becauseOfOrder(
  lookup: PlanIndex,
  member: ResourceAssignment,
  { code: how, resource: named, task }: Extract<PlanReason, { code: 'required' | 'unrunnable' }>,
): readonly Cause[] {
  if (how === 'unrunnable' && task === 'monitor') return [notProbed(lookup, named)];
  if (how === 'unrunnable' && (task === 'stop' || task === 'demote') && !lookup.refersTo(named, member.resource))
    return [notTakenDown(lookup, member, named, task)];
  // The resource's own stop tells the operator nothing, and the previous member of its group may only pass a restart on.
  const group = lookup.lineage(member.resource).find(({ kind }) => kind === 'group');
  const isPassedOn = how === 'required' && group !== undefined && lookup.lineage(named).includes(group);
  const other = isPassedOn || lookup.refersTo(named, member.resource) ? changingPredecessor(lookup, member) : named;
  if (other === undefined) return [];
  const behind = how === 'required' ? whyChanged(lookup, other) : whyNotStarted(lookup, other);
  const order = orderWords(lookup, other, member.resource);
  const what =
    how === 'required' ? describeOutcome(lookup, stripInstance(other)) : t`${stripInstance(other)} cannot start`;
  return [...nonInterleavedCauses(lookup, other, member), plainCause(t`${order}, and ${what}`, { behind })];
}

/** Returns the cause that the resource waits for a stop or demotion of `other` that cannot run. */
function notTakenDown(lookup: PlanIndex, member: ResourceAssignment, other: string, task: 'stop' | 'demote'): Cause {
  const [name, awaited] = [stripInstance(member.resource), stripInstance(other)];
  const idle = lookup.members(other).filter(({ managed }) => !managed);
  const behind = idle.length > 0 ? idle.flatMap((each) => whyUnmanaged(lookup, each)) : whyChanged(lookup, other);
  return plainCause(
    task === 'stop'
      ? t`${name} waits for the stop of ${awaited}, which is not possible now`
      : t`${name} waits for the demotion of ${awaited}, which is not possible now`,
    { behind },
  );
}

/**
 * Explains why the resource is blocked by an ordering that requires a minimum number of predecessors to run, when too
 * few can. `id` names the constraint.
 */
function tooFewBefore(lookup: PlanIndex, member: ResourceAssignment, id: string): readonly Cause[] {
  const name = stripInstance(member.resource);
  return lookup.model.constraints.orders.flatMap((order) => {
    if (order.id !== id) return [];
    if (!('sets' in order)) {
      if (!lookup.refersTo(order.then, member.resource) || !lookup.cloneOf(order.first)) return [];
      const wanted = lookup.settings(order.first).minimum;
      return [
        plainCause(
          wanted <= 1
            ? t`${name} starts only when an instance of ${order.first} is running (constraint ${id}), but too few can start`
            : t`${name} starts only when ${wanted} instances of ${order.first} are running (constraint ${id}), but too few can start`,
        ),
      ];
    }
    const isNext = (index: number): boolean =>
      order.sets[index + 1]?.resources.some((each) => lookup.refersTo(each, member.resource)) === true;
    const set = order.sets.find((each, index) => !each.requireAll && isNext(index));
    if (!set) return [];
    const behind = set.resources.flatMap((each) => whyNowhere(lookup, each));
    const words = t`${name} starts only after one of ${listed(set.resources)} (constraint ${order.id}), and none of them can start`;
    return [plainCause(words, { behind })];
  });
}

/** Returns the cause "the resource cannot be probed yet". Starting it without a probe could make it multiple-active. */
function notProbed(lookup: PlanIndex, resource: string): Cause {
  const away = lookup.model.nodes.filter(({ presence }) => presence === 'joining').map(({ name }) => name);
  const sentence =
    away.length === 0
      ? t`${stripInstance(resource)} cannot yet be probed everywhere`
      : away.length === 1
        ? t`${stripInstance(resource)} cannot yet be probed on ${listed(away)}, which has not joined yet`
        : t`${stripInstance(resource)} cannot yet be probed on ${listed(away)}, which have not joined yet`;
  return plainCause(sentence, {
    remedy: remedy({ command: 'status' }),
  });
}

/**
 * Returns a resource with a planned change that precedes the given resource in its group or by an ordering constraint.
 */
function changingPredecessor(lookup: PlanIndex, { resource }: ResourceAssignment): string | undefined {
  const changing = new Set(lookup.plan.summary.map((entry) => entry.resource));
  const [own, group] = lookup.lineage(resource);
  if (own !== undefined && group?.kind === 'group') {
    const before = group.members.slice(
      0,
      group.members.findIndex(({ id }) => id === own.id),
    );
    const first = before.map(({ id }) => id + resource.slice(own.id.length)).find((id) => changing.has(id));
    if (first !== undefined) return first;
  }
  const firsts = lookup.model.constraints.orders.flatMap((each) =>
    'sets' in each || !lookup.refersTo(each.then, resource) ? [] : [each.first],
  );
  return firsts.find((id) => lookup.members(id).some((member) => changing.has(member.resource)));
}

export function whyNotStarted(lookup: PlanIndex, resource: string): readonly Cause[] {
  const changed = whyChanged(lookup, resource);
  return changed.length > 0 ? changed : whyNowhere(lookup, resource);
}

function withoutQuorum(lookup: PlanIndex): Cause {
  const away = lookup.model.nodes.filter(({ name }) => lookup.verdict(name)?.online !== true).map(({ name }) => name);
  const { noQuorumPolicy } = lookup.model.options;
  return plainCause(
    away.length === 0
      ? t`this partition has no quorum (without-quorum is ${noQuorumPolicy})`
      : away.length === 1
        ? t`this partition has no quorum because ${listed(away)} is absent (without-quorum is ${noQuorumPolicy})`
        : t`this partition has no quorum because ${listed(away)} are absent (without-quorum is ${noQuorumPolicy})`,
    {
      remedy: remedy({
        instructions:
          away.length === 0
            ? null
            : away.length === 1
              ? t`bring ${listed(away)} back online`
              : t`bring enough nodes back online`,
        // Only the status knows whether `recover` is advisable: the peer may have won at the witness.
        command: 'status',
        assumption: 'quorum gained',
      }),
    },
  );
}

/** Describes the ordering constraint or group order that makes `then` wait for `first`. */
function orderWords(lookup: PlanIndex, first: string, then: string): string {
  const order = lookup.model.constraints.orders.find((each) =>
    'sets' in each
      ? [first, then].every((id) => each.sets.some((set) => set.resources.some((one) => lookup.refersTo(one, id))))
      : lookup.refersTo(each.first, first) && lookup.refersTo(each.then, then),
  );
  const [after, before] = [stripInstance(then), stripInstance(first)];
  if (!order) return t`${after} comes after ${before} in its group`;
  const name = 'sets' in order ? after : order.then;
  const other = 'sets' in order ? before : order.first;
  return t`${name} starts only after ${other} (constraint ${order.id})`;
}

/**
 * Without `interleave`, ordering applies to whole clones, so a change to one instance affects every instance of the
 * dependent clone.
 */
function nonInterleavedCauses(
  lookup: PlanIndex,
  other: string,
  { resource, top }: ResourceAssignment,
): readonly Cause[] {
  const [first, then] = [lookup.cloneOf(other), lookup.cloneOf(resource)];
  if (!first || !then || first === then || lookup.settings(then.id).interleave) return [];
  const ids = new Set(lookup.members(other).map((each) => each.resource));
  const touched = lookup.plan.summary.flatMap((entry) =>
    entry.resource !== null && ids.has(entry.resource) ? (entry.fromNode ?? []) : [],
  );
  const places = new Set(plannedNodes(lookup, top));
  if (touched.length === 0 || touched.length >= places.size) return [];
  return [
    plainCause(
      t`the ordering of ${first.id} and ${then.id} applies to all instances because interleave is not true; with interleave=true on both, only ${listed([...new Set(touched)])} would be affected`,
      {
        remedy: remedy({
          assumption: [first, then]
            .map(({ id }) => `set ${id} ${lookup.cloneOptionOf(id, 'interleave')}=true`)
            .join(' and '),
        }),
      },
    ),
  ];
}

/** Returns the location constraints that prefer the node on which the resource will start. */
function preferencesFor(lookup: PlanIndex, member: ResourceAssignment, node: string): readonly Cause[] {
  return (candidateOn(member, node)?.preferences ?? [])
    .filter((each) => each.kind === 'location' && each.score > 0 && each.node === node)
    .flatMap((each) => preferenceCauses(lookup, each));
}
