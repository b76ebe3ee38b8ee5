/**
 * Parses the command-line options that inject a hypothetical change into a simulation. Node and resource names are
 * validated later, against the cluster model.
 */
import { parseDurationMs } from '@nyx/foundation';
import type { InjectedNodeState, Injection, OperationOutcome } from '@nyx/scheduler';
import type { OptionDescriptions } from './command.ts';
import { UsageError } from './usage-error.ts';

const NODE_STATES: Readonly<Record<string, { readonly state: InjectedNodeState; readonly help: string }>> = {
  'node-up': { state: 'up', help: 'Assume the node is online' },
  'node-down': { state: 'down', help: 'Assume the node has shut down cleanly' },
  'node-unclean': { state: 'unclean', help: 'Assume the node is lost (unclean)' },
  'node-standby': { state: 'standby', help: 'Assume the node is in standby' },
  'node-online': { state: 'online', help: 'Assume the node is not in standby' },
  'node-maintenance': { state: 'maintenance', help: 'Assume the node is in maintenance mode' },
  'node-managed': { state: 'managed', help: 'Assume the node is not in maintenance mode' },
  'node-shutdown': { state: 'shutdown', help: 'Assume the node requests a shutdown' },
  'node-fence': { state: 'fence', help: 'Assume fencing of the node is requested' },
};

const TICKET_STATES = {
  'ticket-grant': 'granted',
  'ticket-revoke': 'revoked',
  'ticket-standby': 'standby',
  'ticket-activate': 'active',
} as const;

const isTicketOption = (name: string): name is keyof typeof TICKET_STATES => Object.hasOwn(TICKET_STATES, name);

/** Options that inject a hypothetical change. Each may be repeated. */
export const ASSUMPTION_OPTIONS: OptionDescriptions = {
  ...Object.fromEntries(Object.entries(NODE_STATES).map(([name, { help }]) => [name, { value: 'NODE', help }])),
  'op-inject': { value: 'OP@NODE=CODE', help: 'Assume this operation returned exit code CODE on NODE' },
  quorum: { value: 'yes|no', help: 'Assume the simulated cluster has quorum (yes) or not (no)' },
  'ticket-grant': { value: 'TICKET', help: 'Assume the ticket is granted' },
  'ticket-revoke': { value: 'TICKET', help: 'Assume the ticket is revoked' },
  'ticket-standby': { value: 'TICKET', help: 'Assume the ticket is in standby' },
  'ticket-activate': { value: 'TICKET', help: 'Assume the ticket is not in standby' },
  attribute: {
    value: 'NODE:NAME=VALUE',
    help: 'Assume this node attribute value; without =VALUE, assume that the attribute is unset',
  },
  utilization: { value: 'ID:NAME=NUMBER', help: 'Assume this node capacity or resource utilization' },
  cleanup: { value: 'RESOURCE[@NODE]', help: "Assume the resource's failures are cleared" },
};

/**
 * Returns the change that an option injects, or `null` for any other option. Throws a {@link UsageError} for an invalid
 * value.
 */
export function readAssumption(name: string, value: string): Injection | null {
  const nodeState = NODE_STATES[name];
  if (nodeState) return { kind: 'node', node: value, state: nodeState.state };
  if (isTicketOption(name)) return { kind: 'ticket', ticket: value, state: TICKET_STATES[name] };
  switch (name) {
    case 'op-inject':
      return { kind: 'operation', ...readOutcome(name, value) };
    case 'quorum':
      return { kind: 'quorum', quorate: readYesOrNo(name, value) };
    case 'attribute':
      return readAttribute(value);
    case 'utilization':
      return readUtilization(value);
    case 'cleanup': {
      const [resource = '', node] = value.split('@', 2);
      return { kind: 'cleanup', resource, ...(node === undefined ? {} : { node }) };
    }
    default:
      return null;
  }
}

const YES_OR_NO: Readonly<Record<string, boolean>> = { yes: true, true: true, no: false, false: false };

function readYesOrNo(name: string, value: string): boolean {
  const answer = YES_OR_NO[value.toLowerCase()];
  if (answer === undefined) throw new UsageError(`Invalid value for --${name}: ${value}. Use yes or no.`);
  return answer;
}

function readAttribute(text: string): Injection {
  const match = /^([^:]+):([^=]+)(?:=(.*))?$/s.exec(text);
  if (!match) throw new UsageError(`Invalid value for --attribute: ${text}. Use NODE:NAME=VALUE.`);
  const [, node = '', name = '', value] = match;
  return { kind: 'attribute', node, name, value: value ?? null };
}

function readUtilization(text: string): Injection {
  const match = /^([^:]+):([^=]+)=(-?\d{1,9})$/.exec(text);
  if (!match) throw new UsageError(`Invalid value for --utilization: ${text}. Use ID:NAME=NUMBER.`);
  const [, of = '', name = '', value] = match;
  return { kind: 'utilization', of, name, value: Number(value) };
}

/** OCF exit codes by name, plus `timeout` for an agent that does not return. */
const CODES: Readonly<Record<string, Pick<OperationOutcome, 'exitCode' | 'status'>>> = {
  ok: { exitCode: 0 },
  error: { exitCode: 1 },
  'not-installed': { exitCode: 5 },
  'not-configured': { exitCode: 6 },
  'not-running': { exitCode: 7 },
  promoted: { exitCode: 8 },
  'failed-promoted': { exitCode: 9 },
  timeout: { exitCode: 1, status: 'timed-out' },
};

/**
 * Parses `RESOURCE_OPERATION_INTERVAL@NODE=CODE`, such as `web_monitor_10s@node1=7`. Throws a {@link UsageError} for
 * invalid input.
 */
export function readOutcome(option: string, text: string): OperationOutcome {
  const match =
    /^(.+)_(migrate_to|migrate_from)_(\d+[a-z]*)@([^=]+)=([a-z0-9-]+)$/.exec(text) ??
    /^(.+)_([a-z]+)_(\d+[a-z]*)@([^=]+)=([a-z0-9-]+)$/.exec(text);
  const [, resource = '', operation = '', interval = '', node = '', code = ''] = match ?? [];
  const intervalMs = /^\d+$/.test(interval) ? Number(interval) : parseDurationMs(interval);
  const outcome = /^\d{1,3}$/.test(code) ? { exitCode: Number(code) } : CODES[code];
  if (!match || intervalMs === null || outcome === undefined) {
    throw new UsageError(
      `Invalid value for --${option}: ${text}. Use RESOURCE_OPERATION_INTERVAL@NODE=CODE.`,
      `Examples: web_monitor_10s@node1=7, web_start_0@node1=timeout. CODE is a number or one of: ${Object.keys(CODES).join(', ')}.`,
    );
  }
  return { resource, operation, intervalMs, node, ...outcome };
}
