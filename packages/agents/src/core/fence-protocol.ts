/**
 * The protocol of the `fence_*` agents: `key=value` lines on standard input, exit codes.
 *
 * Decides what is sent and what an answer means. An action is only ever taken to have succeeded on the
 * agent's own word, exit code 0.
 */
import type { FenceAction, FenceRequest, FenceResult } from '../contract.ts';
import type { AgentMetadata } from './agent-metadata.ts';

/** The parameters that the executor gives by itself, so a device need not configure them. */
export const FENCE_PARAMETERS_BY_EXECUTOR: readonly string[] = ['action', 'nodename', 'plug', 'port'];

/** The most bytes that are passed: agents read their input as a whole, and more than this is a mistake. */
export const FENCE_INPUT_BYTES_MAX = 60_000;

const POWER_ON = 0;
const POWER_OFF = 2;
const UNPRINTABLE_IN_PROTOCOL = /[\n\r\0]/;

/** The name that `agent` has for its target: `port` where it advertises that and not the newer `plug`. */
export function plugParameter(metadata: AgentMetadata | null): 'plug' | 'port' {
  const names = metadata?.parameters.map((parameter) => parameter.name) ?? [];
  return names.includes('port') && !names.includes('plug') ? 'port' : 'plug';
}

/** Whether the agent knows nodes by keys of persistent reservations. Else fence_scsi asks Corosync for one. */
const wantsKey = (metadata: AgentMetadata | null): boolean =>
  metadata?.parameters.some(({ name }) => name === 'key') ?? false;

/** The action as the agent has it: one that cannot switch a node off isolates it by a reboot. */
function spelledAction(action: FenceAction, metadata: AgentMetadata | null): string {
  const names = metadata?.actions.map(({ name }) => name) ?? [];
  return action === 'off' && names.includes('reboot') && !names.includes('off') ? 'reboot' : action;
}

/**
 * The text for the agent's standard input, or a sentence saying why there can be none. A target's own name is
 * always sent as `nodename`; `plug` (or `port`) is sent unless the device has a fixed one.
 */
export function fenceInput(
  request: FenceRequest,
  metadata: AgentMetadata | null,
): { readonly text: string } | { readonly refused: string } {
  const lines: [name: string, value: string][] = [['action', spelledAction(request.action, metadata)]];
  if (request.target !== undefined) {
    lines.push(['nodename', request.target]);
    const fixed = 'plug' in request.parameters || 'port' in request.parameters;
    if (!fixed || request.plug !== undefined) lines.push([plugParameter(metadata), request.plug ?? request.target]);
    const key = request.plug ?? request.targetId?.toString(16);
    if (wantsKey(metadata) && key !== undefined && !('key' in request.parameters)) lines.push(['key', key]);
  }
  const own = new Set(lines.map(([name]) => name));
  const isOwn = (name: string): boolean =>
    own.has(name) || (name === 'port' && own.has('plug')) || (name === 'plug' && own.has('port'));
  for (const [name, value] of Object.entries(request.parameters)) {
    if (name !== 'action' && !isOwn(name)) lines.push([name, value]);
  }
  const bad = lines.find(([name, value]) => UNPRINTABLE_IN_PROTOCOL.test(name + value));
  if (bad) return { refused: `the parameter ${bad[0]} holds a line break, which fence agents cannot be given` };
  const text = lines.map(([name, value]) => `${name}=${value}\n`).join('');
  const byteCount = new TextEncoder().encode(text).length;
  return byteCount > FENCE_INPUT_BYTES_MAX
    ? { refused: `the parameters have ${byteCount} bytes, more than the ${FENCE_INPUT_BYTES_MAX} that can be passed` }
    : { text };
}

/** Whether the agent ended as it does when `action` has succeeded. */
export const fenceSucceeded = (action: FenceAction, exitCode: number): boolean =>
  exitCode === 0 || (action === 'status' && exitCode === POWER_OFF);

/** What the library of the fence agents prints; `fence_virt` and its like do the same. */
const SAYS_OFF = /^\s*status:\s*off\s*$/im;

/**
 * Whether the agent's `status` tells of the host's power. One that cuts its targets off from a disk or a network cannot reboot them, or has to
 * let them in again; such a host can run without its port.
 */
function tellsOfPower(metadata: AgentMetadata | null): boolean {
  const actions = metadata?.actions ?? [];
  const lettingIn = actions.some(({ name, automatic }) => name === 'on' && automatic);
  return actions.some(({ name }) => name === 'reboot') && !lettingIn;
}

/**
 * What the answer to the action `status` says of the target's power. Others take over by the word *off*, so the exit code alone is none: shells and
 * agents end with the same one where they were called wrongly.
 */
export function fencePower(
  { action }: Pick<FenceRequest, 'action'>,
  metadata: AgentMetadata | null,
  answer: { readonly exitCode: number; readonly stdout: string },
): FenceResult['power'] {
  if (action !== 'status' || !tellsOfPower(metadata)) return 'unknown';
  if (answer.exitCode === POWER_ON) return 'on';
  return answer.exitCode === POWER_OFF && SAYS_OFF.test(answer.stdout) ? 'off' : 'unknown';
}
