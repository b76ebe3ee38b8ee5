/**
 * Builds the `CRM_alert_*` environment variables for alert agents, following Pacemaker's documentation of alerts.
 *
 * Maps each Nyx event to one of Pacemaker's alert kinds and fills in the variables for that kind.
 */
import { toEnglish } from '@nyx/foundation';
import type { AlertPayload } from '../contract.ts';
import { describeOcfExit } from './ocf-exit-code.ts';

const PREFIX = 'CRM_alert_';
/** The value of `CRM_alert_version`. Alert agents only print it, so it need not be a version number. */
const VERSION = 'nyx';

type Details = Readonly<Record<string, string | number>>;

/**
 * Returns the `CRM_alert_*` variables, without the agent's own parameters. `atMs` is the event time in ms since the
 * epoch; `recipient` is empty if none is configured.
 */
export function alertEnvironment(payload: AlertPayload, atMs: number, recipient: string): Record<string, string> {
  const values: Details = {
    version: VERSION,
    recipient,
    node: payload.node ?? '',
    nodeid: payload.nodeId ?? '',
    node_sequence: payload.seq,
    timestamp: payload.at.slice(11, 23),
    timestamp_epoch: Math.floor(atMs / 1000),
    timestamp_usec: (atMs % 1000) * 1000,
    console_url: payload.consoleUrl ?? '',
    ...details(payload),
  };
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [PREFIX + name, String(value)]));
}

function details({ kind, text, resource, data }: AlertPayload): Details {
  // Pacemaker's alert agents have no alert kind for tests. Send a harmless and true event instead: that the sending
  // node is a cluster member.
  if (kind === 'test') return { kind: 'node', desc: 'member' };
  if (kind.startsWith('node-')) return { kind: 'node', desc: kind === 'node-joined' ? 'member' : 'lost' };
  if (kind.startsWith('fencing-')) {
    return {
      kind: 'fencing',
      desc: text,
      task: data.action ?? 'off',
      rc: kind === 'fencing-succeeded' ? 0 : 1,
    } as Details;
  }
  const { operation = '', intervalMs = 0, exitCode = 0, expectedExitCode = 0, durationMs = 0 } = data;
  return {
    kind: 'resource',
    desc: toEnglish(describeOcfExit(Number(exitCode))),
    rsc: resource ?? '',
    task: String(operation),
    interval: Number(intervalMs),
    rc: Number(exitCode),
    target_rc: Number(expectedExitCode),
    status: 0,
    exec_time: Math.round(Number(durationMs)),
  };
}
