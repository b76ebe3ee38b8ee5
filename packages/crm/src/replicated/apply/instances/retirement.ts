/** Passes the records of a renamed resource on to its new name, and deletes those of a retired resource that has stopped. */

import {
  type ClusterConfiguration,
  databaseNamed,
  primitiveOf,
  replacementsBetween,
  topLevelOf,
  withoutNumber,
} from '@nyx/config';
import { recordRenames } from '../../reporting/record.ts';
import { namesIn } from '../../rules/effective-configuration.ts';
import { needsRecord } from '../../rules/removal.ts';
import type { ClusterState, CommittedState } from '../../state/cluster-state.ts';
import { updateRecords } from '../../state/databases.ts';
import { clearFailures, type Instance, instanceRecord } from '../../state/instance.ts';
import { forgetRetries } from '../../state/retries.ts';
import type { ApplyContext } from '../context.ts';

/** Returns the name that a resource or instance has from now on, or `null` if it is gone. */
type NewName = (name: string) => string | null;

/** Updates all records that name a resource, when the effective configuration changes from `before` to `after`. */
export function passOnRecords(context: ApplyContext, before: ClusterConfiguration, after: ClusterConfiguration): void {
  const { state } = context;
  const { retired, renamed } = replacementsBetween(before, after);
  const [names, taken] = [new Set(after.resources.flatMap(namesIn)), new Set(renamed.values())];
  const ended = new Set<string>(retired.map(({ primitive }) => primitive.id));
  const newName: NewName = (name) => {
    const id = withoutNumber(name);
    const next = renamed.get(id) ?? (names.has(id) && !(taken.has(id) && ended.has(id)) ? id : null);
    return next !== null && primitiveOf(after, next)?.clone?.unique ? next + name.slice(id.length) : next;
  };
  endInstances(context, ended, newName);
  passOnOverrides(state, after, newName);
  passOnPlacement(state, newName);
  passOnDatabases(state, after, newName);
  recordRenames(state, renamed);
}

function endInstances({ state, consequences }: ApplyContext, ended: ReadonlySet<string>, newName: NewName): void {
  const hasEnded = ({ resource }: Instance): boolean => ended.has(withoutNumber(resource));
  const instances = state.instances.filter(hasEnded);
  state.instances = state.instances.filter((each) => !hasEnded(each));
  forgetRetries(state, instances);
  for (const instance of instances) {
    const { resource, node, history } = instance;
    // A monitor for the role `Stopped` outlasts the stop.
    for (const { operation, intervalMs } of history.filter((each) => each.intervalMs > 0))
      consequences.push({ type: 'cancel-recurring', resource, node, operation, intervalMs });
    // A fenced node may still run the instance, and its probe will find it under the new name.
    const name = needsRecord(instance) ? newName(resource) : null;
    if (name === null) continue;
    clearFailures(instance);
    Object.assign(instanceRecord(state, { resource: name, node }), instance, { resource: name, pending: [] });
  }
}

/** A node can claim a volume while it stops under its old name. Without that claim, an outdated disk could be promoted. */
function passOnOverrides(state: ClusterState, after: ClusterConfiguration, newName: NewName): void {
  const passedOn = (overrides: CommittedState['overrides']) =>
    overrides.flatMap((override) => {
      if (override.resource === null) return override;
      const name = newName(override.resource);
      if (name === null) return [];
      const volume = override.kind === 'promotion' ? primitiveOf(after, name) : undefined;
      return { ...override, resource: volume ? topLevelOf(volume) : name };
    });
  state.committed.overrides = passedOn(state.committed.overrides);
  state.proposals = state.proposals.map((proposal) => ({ ...proposal, overrides: passedOn(proposal.overrides) }));
}

/** A renamed resource keeps the bans that its agent has set, and its stickiness to the node on which it has stopped. */
function passOnPlacement(state: ClusterState, newName: NewName): void {
  const passedOn = <Entry>(name: string, entryFor: (name: string) => Entry): readonly Entry[] => {
    const next = newName(name);
    return next === null ? [] : [entryFor(next)];
  };
  state.agentAttributes = state.agentAttributes.flatMap((entry) =>
    entry.scope === 'ban' ? passedOn(entry.name, (name) => ({ ...entry, name })) : entry,
  );
  state.transition.stopped = state.transition.stopped.flatMap((entry) =>
    passedOn(entry.resource, (resource) => ({ ...entry, resource })),
  );
  for (const table of ['lastNode', 'lastPromoted'] as const) {
    const entries = Object.entries(state[table]);
    state[table] = Object.fromEntries(entries.flatMap(([old, node]) => passedOn(old, (name) => [name, node])));
  }
}

/** Passes the records and reports on to renamed databases, and deletes those of removed ones. */
function passOnDatabases(state: ClusterState, after: ClusterConfiguration, newName: NewName): void {
  const passedOn = <Entry extends { readonly resource: string }>(entry: Entry): Entry | null => {
    const resource = newName(entry.resource);
    return resource !== null && databaseNamed(after, resource) ? { ...entry, resource } : null;
  };
  updateRecords(state, passedOn);
  for (const node of state.nodes) {
    const reports = node.databases?.flatMap((report) => passedOn(report) ?? []) ?? [];
    if (reports.length > 0) node.databases = reports;
    else delete node.databases;
  }
}
