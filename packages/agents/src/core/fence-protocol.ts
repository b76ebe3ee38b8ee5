/**
 * The protocol of the `fence_*` agents: `key=value` lines on stdin, and exit codes.
 *
 * Builds the agent's input and interprets its reply. An action counts as successful only if the agent confirms it with
 * exit code 0.
 */

import { t } from '@nyx/foundation';
import type { FenceAction, FenceRequest, FenceResult } from '../contract.ts';
import type { AgentMetadata } from './agent-metadata.ts';

/** The parameters that the executor supplies, so a fence device need not configure them. */
export const FENCE_PARAMETERS_BY_EXECUTOR: readonly string[] = ['action', 'nodename', 'plug', 'port'];

/**
 * The maximum size of the agent's input. Agents read their input all at once, and a larger input indicates an error.
 */
export const FENCE_INPUT_BYTES_MAX = 60_000;

const POWER_ON = 0;
const POWER_OFF = 2;
const UNPRINTABLE_IN_PROTOCOL = /[\n\r\0]/;

/** Returns each parameter of the agent with its default. */
export const defaultsOf = ({ parameters }: AgentMetadata): Readonly<Record<string, string | null>> =>
  Object.fromEntries(parameters.map(({ name, defaultValue }) => [name, defaultValue]));

/**
 * Returns the lines that select the target. An agent gets only the parameters that it has, because it warns of the others,
 * and that warning can hide its error. But an agent must never act without its target. So one that advertises no such
 * parameter gets `nodename`, and a configured plug is always sent.
 */
function targetLines({ target, plug, parameters }: FenceRequest, metadata: AgentMetadata | null): [string, string][] {
  if (target === undefined) return [];
  const names = metadata?.parameters.map(({ name }) => name) ?? [];
  const isUnknown = names.length === 0;
  const plugName = ['plug', 'port'].find((name) => names.includes(name));
  const isFixed = 'plug' in parameters || 'port' in parameters;
  const lines: [string, string][] = [];
  if (plugName === undefined || names.includes('nodename')) lines.push(['nodename', target]);
  if (plug !== undefined || (!isFixed && (plugName !== undefined || isUnknown)))
    lines.push([plugName ?? 'plug', plug ?? target]);
  return lines;
}

/**
 * True if the agent identifies nodes by SCSI persistent reservation keys. Without a key, fence_scsi would query
 * Corosync.
 */
const wantsKey = (metadata: AgentMetadata | null): boolean =>
  metadata?.parameters.some(({ name }) => name === 'key') ?? false;

/** The action that replaces one that the agent lacks. No query is ever replaced by an action that switches power. */
const SUBSTITUTES: Readonly<Partial<Record<FenceAction, string>>> = { off: 'reboot', status: 'monitor' };

/** Returns the action to send to the agent. */
export function effectiveAction(action: FenceAction, metadata: AgentMetadata | null): string {
  const names = metadata?.actions.map(({ name }) => name) ?? [];
  const substitute = SUBSTITUTES[action];
  return substitute !== undefined && names.includes(substitute) && !names.includes(action) ? substitute : action;
}

/** The agents' own limits for a login and for each reply. Pacemaker turns them off, so that only its timeout counts. */
const CONNECTION_TIMEOUTS: readonly string[] = ['login_timeout', 'shell_timeout'];
/** The agent gives up a little before it is killed, so that it can still say what failed. */
const CONNECTION_TIMEOUT_SHARE = 0.9;

/**
 * Returns the connection timeouts that the agent has and the device does not set, raised to fit the request's timeout.
 * `power_timeout` keeps its default, because the turns of a fence race rest on it.
 */
function raisedTimeouts({ parameters, timeoutMs }: FenceRequest, metadata: AgentMetadata | null): [string, string][] {
  const seconds = Math.floor((CONNECTION_TIMEOUT_SHARE * timeoutMs) / 1000);
  return (metadata?.parameters ?? [])
    .filter(({ name }) => CONNECTION_TIMEOUTS.includes(name))
    .filter(({ name }) => !(name in parameters || name.replace('_', '-') in parameters))
    .filter((parameter) => seconds > Number(parameter.defaultValue ?? 0))
    .map(({ name }) => [name, String(seconds)]);
}

/** Returns the text for the agent's stdin, or the reason why the request cannot be encoded. */
export function fenceInput(
  request: FenceRequest,
  metadata: AgentMetadata | null,
): { readonly text: string } | { readonly refused: string } {
  const lines: [name: string, value: string][] = [['action', effectiveAction(request.action, metadata)]];
  if (request.target !== undefined) {
    lines.push(...targetLines(request, metadata));
    const key = request.plug ?? request.targetId?.toString(16);
    if (wantsKey(metadata) && key !== undefined && !('key' in request.parameters)) lines.push(['key', key]);
  }
  const own = new Set(lines.map(([name]) => name));
  const isOwn = (name: string): boolean =>
    own.has(name) || (name === 'port' && own.has('plug')) || (name === 'plug' && own.has('port'));
  for (const [name, value] of Object.entries(request.parameters)) {
    if (name !== 'action' && !isOwn(name)) lines.push([name, value]);
  }
  lines.push(...raisedTimeouts(request, metadata));
  const bad = lines.find(([name, value]) => UNPRINTABLE_IN_PROTOCOL.test(name + value));
  if (bad)
    return { refused: t`the parameter ${bad[0]} contains a line break, which cannot be passed to a fence agent` };
  const text = lines.map(([name, value]) => `${name}=${value}\n`).join('');
  const byteCount = new TextEncoder().encode(text).length;
  return byteCount > FENCE_INPUT_BYTES_MAX
    ? {
        refused: t`the fence agent's parameters total ${byteCount} bytes, more than the limit of ${FENCE_INPUT_BYTES_MAX}`,
      }
    : { text };
}

/** True if the exit code means that `action` succeeded. */
export const fenceSucceeded = (action: string, exitCode: number): boolean =>
  exitCode === 0 || (action === 'status' && exitCode === POWER_OFF);

/** The "off" reply printed by the fence agents' shared library, and by `fence_virt` and similar agents. */
const SAYS_OFF = /^\s*status:\s*off\s*$/im;

/**
 * True if the agent's `status` reports the host's power state. A fabric fencing agent (no `reboot` action, or automatic
 * unfencing) reports only a disk or network port, and the host may run while that port is off.
 */
function reportsPowerState(metadata: AgentMetadata | null): boolean {
  const actions = metadata?.actions ?? [];
  const unfencesAutomatically = actions.some(({ name, automatic }) => name === 'on' && automatic);
  return actions.some(({ name }) => name === 'reboot') && !unfencesAutomatically;
}

/**
 * Returns the target's power state from the reply to `status`. Other nodes take over resources when the result is
 * "off", so exit code 2 is not enough and the agent must also print "off": shells and agents exit with 2 on usage
 * errors too.
 */
export function fencePower(
  { action }: Pick<FenceRequest, 'action'>,
  metadata: AgentMetadata | null,
  answer: { readonly exitCode: number; readonly stdout: string },
): FenceResult['power'] {
  if (effectiveAction(action, metadata) !== 'status' || !reportsPowerState(metadata)) return 'unknown';
  if (answer.exitCode === POWER_ON) return 'on';
  return answer.exitCode === POWER_OFF && SAYS_OFF.test(answer.stdout) ? 'off' : 'unknown';
}
