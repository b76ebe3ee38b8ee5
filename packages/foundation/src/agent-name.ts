/**
 * Parses agent names as written in the configuration: `ocf:PROVIDER:TYPE`, `systemd:UNIT`, `lsb:SCRIPT`,
 * `service:NAME`, and `fence_NAME` for fence agents.
 *
 * This checks only the syntax and class, not whether the agent is installed. A valid name contains no slash and does
 * not start with a dot, so it cannot escape the agent directories.
 */
import { NyxError } from './errors/nyx-error.ts';
import { t } from './language/message.ts';

export type AgentName =
  | { readonly class: 'ocf'; readonly provider: string; readonly type: string }
  | { readonly class: 'systemd' | 'lsb' | 'service'; readonly type: string }
  | { readonly class: 'fence'; readonly type: string };

const PART = /^[A-Za-z0-9_][A-Za-z0-9_.@+\\-]*$/;
const FENCE_AGENT = /^fence_[A-Za-z0-9_.-]+$/;

/** Returns the parsed name, or an error (not thrown) if `text` is not a valid agent name. */
export function parseAgentName(text: string): AgentName | NyxError {
  if (FENCE_AGENT.test(text)) return { class: 'fence', type: text };
  const [agentClass, ...parts] = text.split(':');
  const [first, second] = parts;
  // systemd.unit(5) allows colons in a unit name.
  if ((agentClass === 'systemd' || agentClass === 'service') && first && PART.test(parts.join('')))
    return { class: agentClass, type: parts.join(':') };
  if (parts.every((part) => PART.test(part))) {
    if (agentClass === 'ocf' && parts.length === 2 && first && second) {
      return { class: 'ocf', provider: first, type: second };
    }
    if (agentClass === 'lsb' && parts.length === 1 && first) {
      return { class: agentClass, type: first };
    }
  }
  return new NyxError('NYX_AGENT_NAME_INVALID', t`${JSON.stringify(text)} is not a valid agent name`, {
    data: { agent: text },
  });
}

/** The systemd unit types that can be cluster resources, because they start and stop something themselves. */
const UNIT = /^(?<name>.+)\.(?:service|socket|mount|timer|path)$/;

/** Returns the full systemd unit name, adding `.service` if the name has no unit type. */
export const systemdUnit = (type: string): string => (UNIT.test(type) ? type : `${type}.service`);

/**
 * Returns the names under which an agent may appear in a host's list of installed agents, best match first. The list
 * omits `.service`, shows a template instance (`systemd:getty@tty1`) as its template, and shows a `service:` agent as a
 * systemd unit or an LSB script.
 */
export function listedAgents(agent: string): readonly string[] {
  const name = parseAgentName(agent);
  if (name instanceof NyxError || name.class === 'ocf' || name.class === 'fence' || name.class === 'lsb')
    return [agent];
  const unit = systemdUnit(name.type);
  const listed = [unit, unit.replace(/@.+(?=\.)/, '@')].map((each) => `systemd:${each.replace(/\.service$/, '')}`);
  return [...new Set(name.class === 'service' ? [...listed, `lsb:${name.type}`] : listed)];
}

/**
 * The units that each agent's probe needs, in resource-agents 4.12. VirtualDomain needs them unless the guest's file
 * names its emulator. docker-compose and iscsi report "not running" without their daemon, and podman has none.
 */
const PROBE_DAEMONS: Readonly<Record<string, readonly string[]>> = {
  'ocf:heartbeat:docker': ['docker.service', 'docker.socket'],
  'ocf:heartbeat:ovsmonitor': ['openvswitch-switch.service', 'openvswitch.service', 'ovs-vswitchd.service'],
  'ocf:heartbeat:VirtualDomain': ['libvirtd.service', 'libvirtd.socket', 'virtqemud.service', 'virtqemud.socket'],
};

/** Returns the systemd units of the daemon without which the agent is known to fail its probe. */
export const probeDaemons = (agent: string): readonly string[] => PROBE_DAEMONS[agent] ?? [];
