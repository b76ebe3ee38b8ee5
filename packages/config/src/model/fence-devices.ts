/** Selects the fence devices for a node and groups them into fencing levels. */
import type { ClusterConfiguration, ConfiguredParameters, FenceDevice } from './cluster-configuration.ts';
import { type DeviceDefect, deviceDefects, isAuxiliaryAgent, isFabricAgent } from './fence-agents.ts';

/** A fence device with what its agent needs to act on one node. */
export interface DeviceUse {
  readonly device: string;
  readonly agent: string;
  readonly plug: string | null;
  /** The target's node ID, from which some agents derive the node's key. */
  readonly targetId: number | null;
  /** True if the device leaves its targets running and each target must unfence itself. */
  readonly unfence: boolean;
  readonly parameters: Readonly<Record<string, string>>;
  readonly secrets: Readonly<Record<string, string>>;
  readonly timeoutMs: number;
}

/**
 * Returns the devices that can fence `target`, in the order they are tried. Devices listed under `with` are excluded.
 */
export function devicesFor({ fencing }: ClusterConfiguration, target: string): readonly FenceDevice[] {
  const companions = new Set(fencing.devices.flatMap((device) => device.with));
  return fencing.devices.filter(
    ({ id, targets }) => (targets as readonly string[]).includes(target) && !companions.has(id),
  );
}

/** Returns the device's fencing level: the device itself and those under its `with` key, which must all succeed. */
export const fencingLevelOf = ({ fencing }: ClusterConfiguration, device: FenceDevice): readonly FenceDevice[] => [
  device,
  ...device.with.flatMap((id) => fencing.devices.find((each) => each.id === id) ?? []),
];

/**
 * Divides a fencing level into stages, which run one after the other. Adjacent power devices share a stage and are
 * switched in parallel. Any other device has its own: `fence_heuristics_ping` must succeed before the power is cut, and
 * `fence_evacuate` must run afterward.
 */
export function stagesOf<Device extends Pick<FenceDevice, 'agent' | 'unfence'>>(
  level: readonly Device[],
): readonly (readonly Device[])[] {
  const switchesPower = ({ agent, unfence }: Device): boolean =>
    !unfence && !isFabricAgent(agent) && !isAuxiliaryAgent(agent);
  const stages: Device[][] = [];
  for (const device of level) {
    const stage = stages.at(-1);
    if (stage?.every(switchesPower) && switchesPower(device)) stage.push(device);
    else stages.push([device]);
  }
  return stages;
}

/**
 * Returns why the fencing level that begins with `device` is unsafe, or `null` if it is safe. A new configuration with
 * an unsafe level is rejected, but one that an earlier release committed can still be the current configuration.
 */
export function levelDefect(configuration: ClusterConfiguration, device: FenceDevice): DeviceDefect | null {
  const defects = deviceDefects(configuration.fencing.devices);
  return [device.id, ...device.with].flatMap((id) => defects.get(id) ?? [])[0] ?? null;
}

/**
 * True if the fencing level that begins with `device` uses fabric fencing. Its target may still be running afterwards,
 * so the `on` action would give a running node its access back.
 */
export const isFabricLevel = (configuration: ClusterConfiguration, device: FenceDevice): boolean =>
  device.unfence || fencingLevelOf(configuration, device).some(({ agent }) => isFabricAgent(agent));

/** True if the `on` action of the fencing level that begins with `device` powers its target on, and restores no access. */
export const restoresPower = (configuration: ClusterConfiguration, device: FenceDevice): boolean =>
  // fence_kdump only waits for a message from the crash kernel.
  !isFabricLevel(configuration, device) && device.agent !== 'fence_kdump';

/**
 * Returns the fencing levels that can report the power status of `target`, that is, those without `unfence` devices.
 */
export const powerLevels = (
  configuration: ClusterConfiguration,
  target: string,
): readonly { readonly device: string; readonly level: readonly FenceDevice[] }[] =>
  devicesFor(configuration, target)
    .map((device) => ({ device: device.id, level: fencingLevelOf(configuration, device) }))
    .filter(({ level }) => !level.some(({ unfence }) => unfence));

/** Returns the devices that must unfence the node. */
export const unfencingDevices = ({ fencing }: ClusterConfiguration, node: string): readonly FenceDevice[] =>
  fencing.devices.filter(({ unfence, targets }) => unfence && (targets as readonly string[]).includes(node));

/** Splits parameters into literal values and references to secrets. */
export function splitSecrets(written: ConfiguredParameters): {
  parameters: Record<string, string>;
  secrets: Record<string, string>;
} {
  const parameters: Record<string, string> = {};
  const secrets: Record<string, string> = {};
  for (const [name, value] of Object.entries(written)) {
    if (typeof value === 'string') parameters[name] = value;
    else secrets[name] = value.secret;
  }
  return { parameters, secrets };
}

/** Returns the information needed to run the agent of `device` against `target`. */
export const useOf = (configuration: ClusterConfiguration, device: FenceDevice, target: string): DeviceUse => ({
  device: device.id,
  agent: device.agent,
  plug: device.plugs[target] ?? null,
  targetId: configuration.nodes.find(({ name }) => name === target)?.id ?? null,
  unfence: device.unfence,
  ...splitSecrets(device.parameters),
  timeoutMs: device.timeoutMs,
});
