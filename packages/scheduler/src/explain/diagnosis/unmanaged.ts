/** Explains why the cluster takes no action on a resource: it is unmanaged or blocked, or its failure is ignored. */
import { listed, t } from '@nyx/foundation';
import { stripInstance } from '../../model/names.ts';
import { resourceActivity } from '../../observe/resource-activity.ts';
import type { ResourceAssignment } from '../../plan/schedule.ts';
import { type Cause, mergeCauses, plainCause, remedy } from './cause.ts';
import { failureCause, failureOn, type NodeFailure } from './failures.ts';
import { nodeUnavailableCause } from './nodes.ts';
import type { PlanIndex } from './plan-index.ts';
import { clusterMaintenance, unmanaged } from './requests.ts';

/** The explanation for a resource on which the cluster takes no action. */
export interface Inaction {
  /**
   * A clause that says that the resource has failed, without saying why the cluster takes no action. Empty if the
   * resource has not failed.
   */
  readonly sentence: string;
  readonly causes: readonly Cause[];
}

/**
 * Explains why the cluster takes no action on the resource, reporting failed members first. Returns `null` if the
 * resource is managed normally.
 */
export function explainInaction(lookup: PlanIndex, resource: string): Inaction | null {
  const members = lookup.members(resource);
  const idle = members.filter(({ managed, blocked }) => !managed || blocked);
  const activities = idle.length === 0 ? [] : resourceActivity(lookup.model);
  // Ignore past failures of a resource that is running again.
  const isHealthy = ({ resource: id, currentNodes }: ResourceAssignment): boolean =>
    currentNodes.length > 0 && activities.some((each) => each.resource === id && each.failure === null);
  const failed = idle
    .filter((member) => !isHealthy(member))
    .flatMap((member) => failuresOf(lookup, member).map((failure) => ({ member, failure })));
  const [first] = failed;
  if (first) {
    const { resource: name, node } = first.failure;
    return {
      sentence: t`${name} has failed on ${node} and will not be recovered`,
      causes: mergeCauses([...whyUnmanaged(lookup, first.member), failureCause(first.failure)]),
    };
  }
  const ignored = ignoredFailure(lookup, members);
  if (ignored) return ignored;
  const [member] = idle;
  if (!member || idle.length < members.length) return null;
  return { sentence: '', causes: mergeCauses(idle.flatMap((each) => whyUnmanaged(lookup, each))) };
}

/** Returns the resource's failures on the nodes where it is active, or on all nodes if it is stopped. */
function failuresOf(lookup: PlanIndex, { resource, currentNodes }: ResourceAssignment): readonly NodeFailure[] {
  const nodes = currentNodes.length > 0 ? currentNodes : lookup.model.nodes.map(({ name }) => name);
  return nodes.flatMap((node) => failureOn(lookup, resource, node) ?? []);
}

/** Describes the `on-fail` setting of the failed operation. Empty if none is configured. */
function onFail(lookup: PlanIndex, { resource, last }: NodeFailure): string {
  const [own] = lookup.lineage(resource);
  const named = own?.kind === 'primitive' ? own.operations.filter(({ name }) => name === last?.operation) : [];
  const operation = named.find(({ intervalMs }) => intervalMs === last?.intervalMs) ?? named[0];
  const setting = operation?.onFail;
  return setting === undefined ? '' : t`its ${last?.operation ?? 'monitor'} operation has on-fail=${setting}`;
}

function ignoredFailure(lookup: PlanIndex, members: readonly ResourceAssignment[]): Inaction | null {
  const ids = new Set(members.map(({ resource }) => resource));
  for (const { resource, failure } of resourceActivity(lookup.model)) {
    if (!failure?.ignored || !ids.has(resource)) continue;
    const found = failureOn(lookup, resource, failure.node);
    if (!found) continue;
    return {
      sentence: t`${found.resource} has failed on ${failure.node}, and the failure is ignored`,
      causes: [
        plainCause(onFail(lookup, found) || t`the failed operation has on-fail=ignore`, {
          remedy: remedy({ instructions: t`change on-fail if the cluster should recover ${found.resource}` }),
        }),
        failureCause(found),
      ],
    };
  }
  return null;
}

/** Returns the reasons why the resource is unmanaged or blocked. */
export function whyUnmanaged(lookup: PlanIndex, member: ResourceAssignment): readonly Cause[] {
  const { model } = lookup;
  const { resource, currentNodes, blocked } = member;
  if (model.isObserved) return [onlyObserved()];
  if (model.options.maintenanceMode) return [clusterMaintenance(lookup)];
  const nodes = currentNodes.length > 0 ? currentNodes : failuresOf(lookup, member).map(({ node }) => node);
  const kept = nodes
    .filter((node) => lookup.verdict(node)?.maintenance)
    .flatMap((node) => nodeUnavailableCause(lookup, node) ?? []);
  const found = [...kept, ...unmanaged(lookup, resource)];
  if (found.length > 0) return found;
  const pin = model.pinned?.find(
    (each) => nodes.includes(each.node) && stripInstance(each.resource) === stripInstance(resource),
  );
  if (pin) {
    const behind = unmanaged(lookup, pin.dependent);
    return [plainCause(t`${pin.dependent} needs it on ${pin.node} and cannot be stopped`, { behind })];
  }
  if (!blocked) return [withoutFencing()];
  const twice = multipleActiveBlock(lookup, member);
  if (twice) return [twice];
  return failuresOf(lookup, member).map((failure) => {
    const setting = onFail(lookup, failure);
    const why = setting === '' ? t`without fencing the cluster cannot confirm that the resource has stopped` : setting;
    return plainCause(t`${why}, so an operator must intervene`, { behind: [failureCause(failure)] });
  });
}

/**
 * Returns a cause if the primitive or a member of its group is active on several nodes and has `multiple-active=block`.
 */
function multipleActiveBlock(lookup: PlanIndex, member: ResourceAssignment): Cause | null {
  const [, parent] = lookup.lineage(member.resource);
  const company = parent?.kind === 'group' ? lookup.members(parent.id) : [];
  const twice = [member, ...company].find(
    ({ resource, currentNodes }) => currentNodes.length > 1 && lookup.settings(resource).multipleActive === 'block',
  );
  if (!twice) return null;
  const base = stripInstance(twice.resource);
  return plainCause(
    t`${base} was found running on ${listed(twice.currentNodes.toSorted())}, and multiple-active is block`,
    {
      remedy: remedy({
        instructions: t`stop ${base} manually on all nodes but one, then probe it again`,
        command: `cleanup ${base}`,
      }),
    },
  );
}

const onlyObserved = (): Cause =>
  plainCause(t`Nyx only observes the resources of Pacemaker`, {
    remedy: remedy({ instructions: t`hand the resources over to Nyx`, command: 'adopt' }),
  });

const withoutFencing = (): Cause =>
  plainCause(t`fencing is enabled but no fence device is configured, so no resource is started or stopped`, {
    remedy: remedy({ instructions: t`configure a fence device` }),
  });
