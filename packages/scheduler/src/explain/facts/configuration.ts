/**
 * Lists the facts about settings: meta attributes, operations, utilization, resource defaults, cluster options, and the
 * absence of a fence device.
 */
import { listed, t } from '@nyx/foundation';
import type { ClusterModel } from '../../model/cluster-model.ts';
import { type ClusterOptions, DEFAULT_OPTIONS } from '../../model/options.ts';
import type { OperationModel, ResourceModel } from '../../model/resource.ts';
import { optionName } from '../assumed-options.ts';
import { changeResource, configuredTree, type Fact, withoutKey } from './fact.ts';

export function configurationFacts(model: ClusterModel): readonly Fact[] {
  const resources = model.resources.flatMap(configuredTree);
  return [
    ...resources.flatMap(metaFacts),
    ...defaultFacts(model),
    ...(model.options.placementStrategy === 'default' ? [] : resources.flatMap(utilizationFacts)),
    ...resources.flatMap(operationFacts),
    ...fencingLevelFacts(model),
    ...optionFacts(model),
    ...noFenceDevice(model, resources),
  ];
}

/**
 * Meta attributes that define the type of a resource, such as `clone-max`. Explanations use them last, because "it is a
 * clone" is not a helpful reason.
 */
const SHAPE: ReadonlySet<string> = new Set([
  'clone-max',
  'clone-node-max',
  'container',
  'globally-unique',
  'promotable',
  'promoted-max',
  'promoted-node-max',
  'remote-node',
]);

const metaFacts = (resource: ResourceModel): readonly Fact[] =>
  Object.entries(resource.meta).map(([name, value]) => ({
    id: `meta ${name} of ${resource.id}`,
    kind: SHAPE.has(name) ? ('shape' as const) : ('meta' as const),
    sentence: t`${name} of ${resource.id} is ${value}`,
    resources: [resource.id],
    nodes: [],
    without: (model: ClusterModel) =>
      changeResource(model, resource.id, (each) => ({ ...each, meta: withoutKey(each.meta, name) })),
  }));

const defaultFacts = (model: ClusterModel): readonly Fact[] =>
  Object.entries(model.resourceDefaults ?? {}).map(([name, value]) => ({
    id: `default ${name}`,
    kind: 'default' as const,
    sentence: t`the default of ${name} is ${value}`,
    resources: [],
    nodes: [],
    without: (changed: ClusterModel) => ({
      ...changed,
      resourceDefaults: withoutKey(changed.resourceDefaults ?? {}, name),
    }),
  }));

function utilizationFacts(resource: ResourceModel): readonly Fact[] {
  if (resource.kind !== 'primitive' || Object.keys(resource.utilization ?? {}).length === 0) return [];
  const needs = Object.entries(resource.utilization ?? {}).map(([name, amount]) => `${amount} ${name}`);
  return [
    {
      id: `utilization of ${resource.id}`,
      kind: 'utilization',
      sentence: t`${resource.id} needs ${listed(needs)} of node capacity`,
      resources: [resource.id],
      nodes: [],
      without: (model) => changeResource(model, resource.id, (each) => ({ ...each, utilization: {} })),
    },
  ];
}

/** The operation settings that affect scheduling, mapped to their configuration names. */
const SETTINGS = { onFail: 'on-fail', enabled: 'enabled', requires: 'requires', role: 'role' } as const;
type Setting = keyof typeof SETTINGS;

const withoutSetting = (operation: OperationModel, setting: Setting): OperationModel =>
  withoutKey(operation as unknown as Record<string, unknown>, setting) as unknown as OperationModel;

function operationFacts(resource: ResourceModel): readonly Fact[] {
  if (resource.kind !== 'primitive') return [];
  return resource.operations.flatMap((operation, index) =>
    (Object.keys(SETTINGS) as Setting[])
      .filter((setting) => operation[setting] !== undefined)
      .map((setting) => ({
        id: `${SETTINGS[setting]} of ${operation.name} ${index} of ${resource.id}`,
        kind: 'operation-setting' as const,
        sentence: t`${SETTINGS[setting]} of ${resource.id}'s ${operation.name} is ${String(operation[setting])}`,
        resources: [resource.id],
        nodes: [],
        without: (model: ClusterModel) =>
          changeResource(model, resource.id, (each) => ({
            ...each,
            operations: resourceOperations(each).map((one, place) =>
              place === index ? withoutSetting(one, setting) : one,
            ),
          })),
      })),
  );
}

const resourceOperations = (resource: ResourceModel): readonly OperationModel[] =>
  resource.kind === 'primitive' ? resource.operations : [];

const fencingLevelFacts = (model: ClusterModel): readonly Fact[] =>
  (model.fencingLevels ?? []).map(({ target, level }) => ({
    id: `fencing-level ${level} of ${target}`,
    kind: 'fencing-level' as const,
    sentence: t`${target} has fencing level ${level}`,
    resources: [],
    nodes: [target],
    without: (changed: ClusterModel) => ({
      ...changed,
      fencingLevels: (changed.fencingLevels ?? []).filter((each) => each.target !== target || each.level !== level),
    }),
  }));

function optionFacts(model: ClusterModel): readonly Fact[] {
  return (Object.keys(DEFAULT_OPTIONS) as (keyof ClusterOptions)[])
    .filter((name) => model.options[name] !== DEFAULT_OPTIONS[name])
    .map((name) => ({
      id: `option ${optionName(name)}`,
      kind: 'option' as const,
      sentence: t`option ${optionName(name)} is ${String(model.options[name])}`,
      resources: [],
      nodes: [],
      without: (changed: ClusterModel) => withDefault(changed, name),
    }));
}

/**
 * Resets an option to its default. A cluster with fencing disabled usually has no fence device, so enabling fencing
 * also adds a placeholder device.
 */
function withDefault(model: ClusterModel, name: keyof ClusterOptions): ClusterModel {
  const changed = { ...model, options: { ...model.options, [name]: DEFAULT_OPTIONS[name] } };
  return name === 'fencingEnabled' ? { ...changed, fenceDevices: withSomeDevice(changed) } : changed;
}

const withSomeDevice = ({ fenceDevices }: ClusterModel): ClusterModel['fenceDevices'] =>
  fenceDevices.length > 0 ? fenceDevices : [{ id: 'thought-of', agent: 'fence_any' }];

function noFenceDevice(model: ClusterModel, resources: readonly ResourceModel[]): readonly Fact[] {
  const devices = resources.filter((each) => each.kind === 'primitive' && each.agent.class === 'stonith');
  const { fencingEnabled, haveWatchdog } = model.options;
  if (!fencingEnabled || haveWatchdog || devices.length > 0 || model.fenceDevices.length > 0) return [];
  return [
    {
      id: 'no-fence-device',
      kind: 'no-fence-device',
      sentence: t`no fence device is configured`,
      resources: [],
      nodes: [],
      without: (changed) => ({ ...changed, fenceDevices: withSomeDevice(changed) }),
    },
  ];
}
