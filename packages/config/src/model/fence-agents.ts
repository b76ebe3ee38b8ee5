/**
 * Decides which fence devices cannot work, from the behavior of the agents in Debian's fence-agents 4.12.
 *
 * A successful `off` must prove that the target has stopped or, for fabric fencing, has lost access. An agent that is not listed here is
 * assumed to power off the plug that it is given and to verify the result. Nyx reboots with `off` and then `on`, so the unverified
 * `method=cycle` and `action=diag` never take effect and need no rule.
 */
import { forAnyReader, listed, memoized, t } from '@nyx/foundation';
import type { FenceDevice } from './cluster-configuration.ts';

type AgentBehavior =
  /** A fence agent for a BMC: it controls the one machine at its address and ignores the plug parameter. */
  | { readonly kind: 'bmc' }
  /**
   * A fence agent that controls either a single machine's BMC or a blade chassis, depending on the hardware. Only a
   * chassis has plugs.
   */
  | { readonly kind: 'bmc-or-chassis' }
  /**
   * A fabric fence agent: it blocks storage or network access and leaves the target running. If `unfences` is true,
   * each node must unfence itself before it has access.
   */
  | { readonly kind: 'fabric'; readonly unfences: boolean }
  /** An agent that fences nothing itself, but is useful in a fencing level together with a real fence device. */
  | { readonly kind: 'auxiliary'; readonly reason: () => string }
  /** A fence agent that can report success while the target is still running. */
  | { readonly kind: 'unverified'; readonly reason: () => string };

const named = (names: string, behavior: AgentBehavior) =>
  names.split(' ').map((name) => [`fence_${name}`, behavior] as const);
const auxiliary = (name: string, reason: () => string) => named(name, { kind: 'auxiliary', reason });
const unverified = (name: string, reason: () => string) => named(name, { kind: 'unverified', reason });

const AGENTS: ReadonlyMap<string, AgentBehavior> = new Map([
  ...named('ipmilan ipmilanplus idrac imm ilo3 ilo4 ilo5 redfish amt amt_ws alom drac rsa rsb', { kind: 'bmc' }),
  ...named('ilo ilo2 ilo_mp ilo_ssh ilo3_ssh ilo4_ssh ilo5_ssh', { kind: 'bmc' }),
  ...named('drac5', { kind: 'bmc-or-chassis' }),
  ...named('scsi mpath', { kind: 'fabric', unfences: true }),
  ...named('brocade cisco_mds ifmib sanbox2', { kind: 'fabric', unfences: false }),
  ...auxiliary(
    'heuristics_ping',
    () => t`fence_heuristics_ping only pings from the node that runs it, and fences nothing`,
  ),
  ...auxiliary('dummy', () => t`fence_dummy only writes a local file, and fences nothing`),
  ...auxiliary('compute', () => t`fence_compute only marks a compute service as down in OpenStack`),
  ...auxiliary('evacuate', () => t`fence_evacuate only asks OpenStack to restart instances elsewhere`),
  ...unverified(
    'sbd',
    () => t`fence_sbd only writes a fencing request for the sbd daemon, which does not run without Corosync`,
  ),
  ...unverified('watchdog', () => t`fence_watchdog does nothing without Pacemaker's fencer and the sbd daemon`),
  ...unverified(
    'crosslink',
    () => t`fence_crosslink reports a node as powered off merely because it does not answer a ping`,
  ),
  ...unverified(
    'rcd_serial',
    () => t`fence_rcd_serial toggles a serial line and succeeds even when no reset cable is connected`,
  ),
  ...unverified('legacy', () => t`fence_legacy runs Linux-HA plugins, some of which report success without fencing`),
  ...unverified('ack_manual', () => t`fence_ack_manual only asks an operator to confirm that the node is down`),
]);

/** Parameters that select the machine and override the plug that Nyx passes. */
const OVERRIDING_PARAMETER: ReadonlyMap<string, string> = new Map([
  ['fence_openstack', 'uuid'],
  ['fence_mpath', 'key'],
  ['fence_scsi', 'key'],
]);

/**
 * Matches fence agent parameters, such as credentials, that are ignored when deciding whether two devices control the
 * same machine.
 */
const NOT_AN_ADDRESS = /passw|login|username|delay|timeout|wait|verbose|^(plug|port|ip|ipaddr|action|method)$/;

/** Why a fence device must not be used. */
export interface DeviceDefect {
  /** What is wrong with the fence device, as a sentence that names the device and has no final period. */
  readonly problem: string;
  /** How to fix the fence device, as one or more whole sentences. */
  readonly remedy: string;
}

const useRealDevice = () =>
  t`Use a BMC, a switched PDU, a hypervisor or fabric fencing (fence_scsi). With three or more nodes, watchdog self-fencing also works.`;

/** Whether the agent blocks access to storage or a network and leaves the target running. */
export const isFabricAgent = (agent: string): boolean => AGENTS.get(agent)?.kind === 'fabric';

/** Whether the agent fences nothing itself, and only accompanies a real fence device in a fencing level. */
export const isAuxiliaryAgent = (agent: string): boolean => AGENTS.get(agent)?.kind === 'auxiliary';

/** Whether nodes must be unfenced through the agent, even where Pacemaker's configuration does not say so. */
export function needsUnfencing(agent: string): boolean {
  const behavior = AGENTS.get(agent);
  return behavior?.kind === 'fabric' && behavior.unfences;
}

type Addressing = Pick<FenceDevice, 'agent' | 'parameters' | 'plugs'>;

/**
 * True if the fence device sets the flag to any value. Fence agents test only whether a flag is present, so even
 * `false` enables it.
 */
const hasFlag = ({ parameters }: Addressing, name: string): boolean =>
  name in parameters || name.replaceAll('_', '-') in parameters;

/** The plugs that the agent switches when it fences `target`. A BMC has the single plug `''`. */
export function plugsOf(device: Addressing, target: string): readonly string[] {
  const { agent, parameters, plugs } = device;
  const kind = AGENTS.get(agent)?.kind;
  const own = Object.hasOwn(plugs, target) ? plugs[target] : undefined;
  const given = parameters[OVERRIDING_PARAMETER.get(agent) ?? ''] ?? own ?? parameters.plug ?? parameters.port;
  const isBmc = kind === 'bmc' || (kind === 'bmc-or-chassis' && given === undefined);
  if (isBmc && !hasFlag(device, 'port_as_ip')) return [''];
  const plug = given ?? target;
  return typeof plug === 'string' ? plug.split(',').map((each) => each.trim()) : [`secret:${plug.secret}`];
}

/**
 * Returns a key that is equal for two fence devices only if they certainly talk to the same BMC or power switch. A
 * device without an address gets a unique key.
 */
function controllerOf({ id, agent, parameters }: FenceDevice): string {
  const address = parameters.ip ?? parameters.ipaddr;
  if (address === undefined) return id;
  const selectors = Object.keys(parameters).filter((name) => !NOT_AN_ADDRESS.test(name));
  return JSON.stringify([agent, address, selectors.sort().map((name) => [name, parameters[name]])]);
}

function sameMachineDefects(devices: readonly FenceDevice[]): readonly (readonly [string, DeviceDefect])[] {
  const uses = devices
    .filter(({ agent }) => AGENTS.get(agent)?.kind !== 'auxiliary')
    .flatMap((device) => {
      const controller = controllerOf(device);
      return device.targets.flatMap((target) =>
        plugsOf(device, target).map((plug) => ({ device, target, plug, machine: `${controller}\n${plug}` })),
      );
    });
  return [...Map.groupBy(uses, ({ machine }) => machine).values()].flatMap((shared) => {
    const targets = [...new Set(shared.map(({ target }): string => target))];
    if (targets.length < 2) return [];
    const ids = [...new Set(shared.map(({ device }): string => device.id))];
    return shared.map(({ device: { id, agent, targets: own }, plug }) => {
      if (plug === '' && ids.length > 1 && own.length === 1) {
        const defect: DeviceDefect = {
          problem: t`fence devices ${listed(ids)} have the same BMC address, so they act on the same machine for ${listed(targets)} and can fence the wrong node`,
          remedy: t`Set the parameter \`ip\` of each device to the address of its own target's BMC.`,
        };
        return [id, defect] as const;
      }
      const defect: DeviceDefect = {
        problem: t`fence device ${id} (${agent}) acts on the same machine for ${listed(targets)}, so it can fence the wrong node`,
        remedy:
          plug === ''
            ? t`Configure one device for each BMC, with the address of that BMC and only its own node under \`targets\`.`
            : t`Give each target its own plug under \`plugs\`, and remove any fixed \`plug\`, \`port\`, \`uuid\` or \`key\` parameter.`,
      };
      return [id, defect] as const;
    });
  });
}

function ownDefect(device: FenceDevice, devices: readonly FenceDevice[]): DeviceDefect | null {
  const { id, agent } = device;
  const behavior = AGENTS.get(agent);
  const noProof = (reason: string, remedy: string): DeviceDefect => ({
    problem: t`fence device ${id} cannot prove that a node has stopped: ${reason}`,
    remedy,
  });
  if (behavior?.kind === 'unverified') return noProof(behavior.reason(), useRealDevice());
  if (hasFlag(device, 'missing_as_off')) {
    return noProof(
      t`${agent} with \`missing_as_off\` reports success for a machine that it cannot find, such as a migrated guest`,
      t`Remove the parameter \`missing_as_off\`. The agent enables it whatever its value, even \`false\`.`,
    );
  }
  // Skip a fence device that another device lists under `with`. It never runs alone, and its fencing level is checked
  // with that other device.
  if (devices.some((other) => other.with.includes(id))) return null;
  const level = [device, ...devices.filter((other) => device.with.includes(other.id))];
  const fencing = level.filter((each) => AGENTS.get(each.agent)?.kind !== 'auxiliary');
  if (behavior?.kind === 'auxiliary' && fencing.length === 0) {
    return noProof(
      behavior.reason(),
      t`${useRealDevice()} To keep ${id} as an extra step, list the real fence device under \`with\` of ${id}.`,
    );
  }
  const isFabricOnly = fencing.every((each) => isFabricAgent(each.agent));
  if (device.action !== 'reboot' || !isFabricOnly || fencing.every(({ unfence }) => unfence)) return null;
  return {
    problem: t`fence device ${id} leaves its target running, and \`action: reboot\` restores the target's access right after fencing`,
    remedy: t`Remove \`action: reboot\`.`,
  };
}

/** Returns the unsafe devices by ID, each with its most basic defect. The result is the same for every host and reader. */
export const deviceDefects = memoized((devices: readonly FenceDevice[]): ReadonlyMap<string, DeviceDefect> => {
  const defects = new Map(forAnyReader(() => sameMachineDefects(devices)));
  for (const device of devices) {
    const defect = forAnyReader(() => ownDefect(device, devices));
    if (defect) defects.set(device.id, defect);
  }
  return defects;
});
