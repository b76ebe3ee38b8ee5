/** Converts Pacemaker's fence devices, which are resources, and its fencing topology. Sources: Pacemaker Explained, chapter Fencing. */

import type { ClusterConfiguration, FenceDevice } from '@nyx/config';
import { deviceDefects, FENCE_TIMEOUT_MS, isFabricAgent, needsUnfencing, plugsOf } from '@nyx/config';
import { listedInFull, marked, nodeName } from '@nyx/foundation';
import {
  type ClusterModel,
  type FencingLevel,
  holds,
  INFINITY,
  type LocationConstraint,
  type PrimitiveModel,
  parseIntervalMs,
  primitivesIn,
  type ResourceModel,
} from '@nyx/scheduler';
import type { ResourceConversion } from './convert-resources.ts';
import { blocking, changed, type Judgement } from './findings.ts';
import { withFenceAgent } from './linux-ha-plugins.ts';

type Node = ClusterModel['nodes'][number];

interface FencingConversion extends ResourceConversion {
  /** The nodes that can be fenced. */
  readonly members: readonly Node[];
}

const TIMEOUT_MAX_MS = 3_600_000;

/** The values of `pcmk_host_argument` for which Nyx passes the target in an equivalent way. */
const HOST_ARGUMENTS: readonly string[] = ['plug', 'port', 'nodename', 'key', 'uuid', 'none'];

/** Returns the fence devices in a resource. Older configurations often put them in a clone or a group. */
const fenceDevicesIn = (resource: ResourceModel): readonly PrimitiveModel[] =>
  primitivesIn(resource).filter(({ agent }) => agent.class === 'stonith');

/** Removes the fence devices from the resources, and any group or clone that becomes empty. */
export const withoutFenceDevices = (resources: readonly ResourceModel[]): readonly ResourceModel[] =>
  resources.flatMap((resource): readonly ResourceModel[] => {
    if (fenceDevicesIn(resource).length === 0) return [resource];
    const content = resource.kind === 'clone' ? resource.child : resource;
    if (content.kind !== 'group') return [];
    const members = content.members.filter((member) => fenceDevicesIn(member).length === 0);
    const left = { ...content, members };
    return members.length === 0 ? [] : [resource.kind === 'clone' ? { ...resource, child: left } : left];
  });

/** Returns the usable devices in the order that Nyx tries them. For every other device, the reason is recorded. */
export function convertFencing(conversion: FencingConversion): ClusterConfiguration['fencing'] {
  const { model, decisions, nameOf } = conversion;
  const originals = model.resources.flatMap(fenceDevicesIn);
  const levels = model.fencingLevels.map((level) => ({ ...level, devices: level.devices.map(nameOf) }));
  if (!model.options.fencingEnabled) {
    for (const { id } of originals) decisions.set(id, changed('fencing is disabled, so the fence device is left out'));
    return { enabled: false, devices: [] };
  }
  const converted = originals.flatMap((device) => importDevice(conversion, device) ?? []);
  const defects = deviceDefects(inLevels(converted, levels));
  for (const { id } of originals) {
    const defect = defects.get(nameOf(id));
    if (defect) decisions.set(id, blocking(`${defect.problem}. ${defect.remedy.replace(/\.$/, '')}`));
  }
  const usable = converted.filter(({ id }) => !defects.has(id));
  const devices = inLevels(usable, levels);
  checkLevels(conversion, devices, levels);
  return { enabled: true, devices };
}

/** Sorts devices by fencing level. The first device of a level lists the others under `with`. */
function inLevels(devices: readonly FenceDevice[], levels: readonly FencingLevel[]): readonly FenceDevice[] {
  const levelOf = ({ id }: FenceDevice): number =>
    Math.min(...levels.flatMap((each) => (each.devices.includes(id) ? [each.level] : [])), Number.MAX_SAFE_INTEGER);
  return devices
    .map((device) => {
      const companions = levels.flatMap((each) => (each.devices[0] === device.id ? each.devices.slice(1) : []));
      const known = new Set(companions.filter((id) => devices.some((each) => each.id === id)));
      return { ...device, with: [...known] };
    })
    .sort((left, right) => levelOf(left) - levelOf(right));
}

/** Returns the nodes that a level applies to. The model merges `target`, `target-pattern` and `target-value`. */
function nodesOfLevel({ target }: FencingLevel, members: readonly Node[]): readonly Node[] {
  const named = members.filter(({ name }) => name === target);
  if (named.length > 0) return named;
  const matches = (name: string): boolean => {
    try {
      return new RegExp(target).test(name);
    } catch {
      return false;
    }
  };
  return members.filter(({ name, attributes }) => matches(name) || Object.values(attributes).includes(target));
}

/**
 * Pacemaker has fencing levels per node, while Nyx has one `with` list per device. The import is blocked if Nyx would
 * treat a node as fenced after fewer devices than Pacemaker requires (one of two power supplies, for example), or if a
 * node would have no level left.
 */
function checkLevels(
  { members, nodeNameOf, decisions }: FencingConversion,
  devices: readonly FenceDevice[],
  levels: readonly FencingLevel[],
): void {
  const companions = new Set(devices.flatMap((device) => device.with));
  const differing = members.filter((node) => {
    const required = levels.filter((level) => nodesOfLevel(level, members).includes(node));
    const name = nodeName(nodeNameOf(node.name));
    const targeting = devices.filter(({ targets }) => targets.includes(name));
    const used = targeting.filter(({ id }) => !companions.has(id)).map((device) => [device.id, ...device.with]);
    if (used.length === 0) return required.length + targeting.length > 0;
    const isEnough = (ids: readonly string[]): boolean =>
      required.some((level) => level.devices.every((id) => ids.includes(id)));
    return required.length > 0 && !used.every(isEnough);
  });
  if (differing.length === 0) return;
  const reason = `the fencing levels of ${listedInFull(differing.map(({ name }) => name))} cannot be converted. Put each of their devices into exactly one level, together with the same other devices for every target`;
  decisions.set('fencing-topology', blocking(reason));
}

const POWER_TIMEOUT_NOTE =
  "Pacemaker 2 turns off the agent's power_timeout, but in Nyx it applies (20 s for most agents). Set it if the device takes longer to switch the power";

const keepsPowerTimeout = ({ parameters, unfence }: FenceDevice): boolean =>
  !unfence && !('power_timeout' in parameters || 'disable_timeout' in parameters);

function importDevice(conversion: FencingConversion, original: PrimitiveModel): FenceDevice | null {
  const { id, agent, settings, conditionalParameters = [] } = original;
  const leaveOut = (judgement: Judgement): null => {
    conversion.decisions.set(id, judgement);
    return null;
  };
  if (settings.targetRole === 'Stopped') return leaveOut(changed('the fence device is disabled, so it is left out'));
  if (conditionalParameters.length > 0)
    return leaveOut(
      blocking('the parameters of a fence device cannot depend on a rule in Nyx. Configure one device for each target'),
    );
  const device = withFenceAgent(original);
  if (typeof device === 'string') return leaveOut(blocking(device));
  const converted = convertDevice(conversion, device);
  if (converted === null) return null;
  const reason =
    device === original
      ? 'the device is moved to `fencing`. In Nyx a fence device is not a resource: it is not placed on a node, and Nyx monitors it automatically'
      : marked`${converted.agent} replaces ${agent.type} under \`fencing\`, with the same address and login. Other parameters are left out. Install the agent, and check the device with \`nyxctl doctor\` before you rely on it`;
  conversion.decisions.set(id, changed(keepsPowerTimeout(converted) ? `${reason}. ${POWER_TIMEOUT_NOTE}` : reason));
  const argument = device.parameters.pcmk_host_argument ?? 'plug';
  if (HOST_ARGUMENTS.includes(argument)) return converted;
  const [target = '', ...others] = converted.targets;
  if (others.length > 0)
    return leaveOut(
      blocking(
        `Nyx passes the target node to the fence agent in the parameter plug, not in ${argument}. Configure one device for each target`,
      ),
    );
  return { ...converted, parameters: { [argument]: converted.plugs[target] ?? target, ...converted.parameters } };
}

function convertDevice(conversion: FencingConversion, device: PrimitiveModel): FenceDevice | null {
  const { model } = conversion;
  const { id, agent, parameters, otherMeta } = device;
  const unfence = /\bunfencing\b/.test(otherMeta?.provides ?? '') || needsUnfencing(agent.type);
  const { 'fencing-action': action, 'fencing-timeout': timeout = '' } = model.writtenOptions;
  const staysOff = action === 'poweroff' || [action, parameters.pcmk_reboot_action, parameters.action].includes('off');
  const timeoutsMs = [parameters.pcmk_off_timeout, parameters.pcmk_reboot_timeout].flatMap(
    (text) => parseIntervalMs(text ?? '') || [],
  );
  const timeoutMs = Math.max(
    1000,
    ...(timeoutsMs.length > 0 ? timeoutsMs : [FENCE_TIMEOUT_MS, parseIntervalMs(timeout) ?? 0]),
  );
  const converted: FenceDevice = {
    id: conversion.nameOf(id),
    agent: agent.type,
    targets: [],
    parameters: Object.fromEntries(
      Object.entries(parameters)
        .filter(([name]) => !/^(pcmk_|crm_|priority$|provides$|stonith-timeout$|action$)/.test(name))
        .map(([name, value]) => [name, conversion.parameter(id, name, value)]),
    ),
    timeoutMs: Math.min(TIMEOUT_MAX_MS, timeoutMs),
    action: staysOff || unfence || isFabricAgent(agent.type) ? 'off' : 'reboot',
    unfence,
    with: [],
    delayMs: parseIntervalMs(parameters.pcmk_delay_base ?? '') ?? 0,
    plugs: Object.fromEntries(
      hostMapOf(device).flatMap(([host, plug]) =>
        nodesNamed(conversion, [host]).map(({ name }) => [conversion.nodeNameOf(name), plug]),
      ),
    ),
  };
  const targets = targetsOf(conversion, device, converted).map(({ name }) => nodeName(conversion.nodeNameOf(name)));
  if (targets.length === 0) return null;
  const plugs = Object.entries(converted.plugs).filter(([name]) => targets.includes(nodeName(name)));
  return { ...converted, targets, plugs: Object.fromEntries(plugs) };
}

const hostMapOf = ({ parameters }: PrimitiveModel): readonly (readonly [host: string, plug: string])[] =>
  [...(parameters.pcmk_host_map ?? '').matchAll(/([^;\s:=]+)[:=]([^;\s]+)/g)].map(([, host = '', plug = '']) => [
    host,
    plug,
  ]);

const nodesNamed = ({ members }: FencingConversion, names: readonly string[]): readonly Node[] =>
  members.filter((node) => names.some((name) => name.toLowerCase() === node.name.toLowerCase()));

/**
 * Returns the nodes that a Pacemaker fence device can fence. If the CIB does not determine them, returns none and
 * blocks the import.
 *
 * Without a host list, Pacemaker uses a device for every node, which is correct for a shared device. If the device
 * controls only one machine, its target is inferred from its plug parameter, the fencing topology and its location
 * bans, which must agree. (A node is usually banned from running its own BMC's device.)
 */
function targetsOf(conversion: FencingConversion, device: PrimitiveModel, converted: FenceDevice): readonly Node[] {
  const { model, members, decisions, nodeNameOf } = conversion;
  const { pcmk_host_list: list = '', pcmk_host_map: map = '' } = device.parameters;
  const hosts = [...list.split(/[,;\s]+/), ...hostMapOf(device).map(([host]) => host)];
  const candidates = `${list}${map}`.trim() === '' ? members : nodesNamed(conversion, hosts);
  const locations = model.constraints.locations.filter(({ resource }) => resource === device.id);
  for (const { id } of locations) {
    decisions.set(id, changed('Nyx runs a fence agent on any node except its target, so the constraint is left out'));
  }
  if (candidates.length === 0) {
    const reason = 'the host list or host map of the fence device names no cluster node. Correct the names';
    decisions.set(device.id, blocking(reason));
    return [];
  }
  const machines = new Set(candidates.map(({ name }) => plugsOf(converted, nodeNameOf(name)).join()));
  if (machines.size > 1 || candidates.length === 1) return candidates;
  const levels = model.fencingLevels.filter(({ devices }) => devices.includes(device.id));
  const hints = [
    nodesNamed(conversion, [...machines]),
    levels.flatMap((level) => nodesOfLevel(level, members)),
    members.filter((node) => locations.some((location) => isBan(location, node, model))),
  ].filter((nodes) => nodes.length > 0);
  const agreed = candidates.filter((node) => hints.every((nodes) => nodes.includes(node)));
  if (agreed.length === 1) return agreed;
  const reason = `the ${device.agent.type} device controls one machine, and the CIB does not say which node that is. Set pcmk_host_list to that node`;
  decisions.set(device.id, blocking(reason));
  return [];
}

function isBan(
  { node, score = 0, rules }: LocationConstraint,
  { id, name, attributes }: Node,
  { nowMs, timeZone }: FencingConversion['model'],
): boolean {
  if (!rules) return score <= -INFINITY && (node === name || node === id);
  const nodeAttribute = (key: string): string | null => (key === '#uname' ? name : (attributes[key] ?? null));
  return rules.some((rule) => rule.score <= -INFINITY && holds(rule.condition, { nowMs, timeZone, nodeAttribute }));
}
