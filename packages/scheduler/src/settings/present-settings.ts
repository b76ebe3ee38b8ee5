/** Resolves time-based settings: which values apply at the model's time, and when they may next change. */

import type { ClusterModel } from '../model/cluster-model.ts';
import type { ConditionalSettings, ResourceModel } from '../model/resource.ts';
import { partsOf } from '../model/resource-tree.ts';
import type { Settings } from '../model/settings.ts';
import { holds } from '../rules/evaluate.ts';
import { nextChange } from '../rules/next-change.ts';
import type { Clock } from '../rules/time-zone.ts';

type Conditions = readonly ConditionalSettings[];

/** Selects settings by their keys in `Settings`. */
type Selection = (name: string) => boolean;
const every: Selection = () => true;

/**
 * Returns the model with its time-based settings resolved for the model's time. If `isSettled` is given, only
 * the settings that it selects are resolved, and the others keep their rules.
 */
export function withPresentSettings(model: ClusterModel, isSettled: Selection = every): ClusterModel {
  if (conditionsIn(model).length === 0) return model;
  const clock = { nowMs: model.nowMs, timeZone: model.timeZone };
  const { conditionalDefaults, resourceDefaults = {}, ...rest } = model;
  return {
    ...rest,
    resourceDefaults: present(resourceDefaults, conditionalDefaults, clock, isSettled),
    ...(isSettled === every ? {} : { conditionalDefaults: without(conditionalDefaults, isSettled) }),
    resources: model.resources.map((resource) => settled(resource, clock, isSettled)),
  };
}

/** Returns the first time after the model's time at which a time-based setting may change, or `null`. */
export function nextSettingsChange(model: ClusterModel): number | null {
  const moments = conditionsIn(model).flatMap(({ condition }) => nextChange(condition, model) ?? []);
  return moments.length === 0 ? null : Math.min(...moments);
}

const conditionsIn = ({ conditionalDefaults = [], resources }: ClusterModel): Conditions => [
  ...conditionalDefaults,
  ...resources.flatMap(conditionsOf),
];

const conditionsOf = (resource: ResourceModel): Conditions => [
  ...(resource.conditionalSettings ?? []),
  ...partsOf(resource).flatMap(conditionsOf),
];

function settled<Model extends ResourceModel>(resource: Model, clock: Clock, isSettled: Selection): Model {
  const { conditionalSettings, ...rest } = resource;
  const own = {
    ...rest,
    settings: present(resource.settings, conditionalSettings, clock, isSettled),
    ...(isSettled === every ? {} : { conditionalSettings: without(conditionalSettings, isSettled) }),
  } as Model;
  switch (own.kind) {
    case 'primitive':
      return own;
    case 'group':
      return { ...own, members: own.members.map((member) => settled(member, clock, isSettled)) };
    case 'clone':
      return { ...own, child: settled(own.child, clock, isSettled) };
  }
}

const selected = (settings: Settings, isWanted: Selection): Settings =>
  Object.fromEntries(Object.entries(settings).filter(([name]) => isWanted(name)));

/** Merges the conditional values over the unconditional ones. The first matching block wins. */
const present = (lasting: Settings, conditional: Conditions = [], clock: Clock, isSettled: Selection): Settings =>
  Object.assign(
    { ...lasting },
    ...conditional
      .toReversed()
      .filter(({ condition }) => holds(condition, clock))
      .map(({ settings }) => selected(settings, isSettled)),
  );

const without = (conditional: Conditions = [], isSettled: Selection): Conditions =>
  conditional
    .map(({ settings, condition }) => ({ condition, settings: selected(settings, (name) => !isSettled(name)) }))
    .filter(({ settings }) => Object.keys(settings).length > 0);
