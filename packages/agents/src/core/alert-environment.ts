/**
 * What alert agents read: the environment variables `CRM_alert_*` as Pacemaker's documentation of alerts describes them.
 *
 * Decides which of the four kinds that they know an event is, and what each variable says of it.
 */
import type { AlertNews } from '../contract.ts';
import { describeOcfExit } from './ocf-exit-code.ts';

const PREFIX = 'CRM_alert_';
/** Who alerts: agents print it and compare nothing with it. */
const VERSION = 'nyx';

type Details = Readonly<Record<string, string | number>>;

/** The variables besides the agent's own parameters. `atMs` is when it happened, since the epoch; `recipient` is empty where the configuration names none. */
export function alertEnvironment(news: AlertNews, atMs: number, recipient: string): Record<string, string> {
  const values: Details = {
    version: VERSION,
    recipient,
    node: news.node ?? '',
    nodeid: news.nodeId ?? '',
    node_sequence: news.seq,
    timestamp: news.at.slice(11, 23),
    timestamp_epoch: Math.floor(atMs / 1000),
    timestamp_usec: (atMs % 1000) * 1000,
    ...details(news),
  };
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [PREFIX + name, String(value)]));
}

function details({ kind, event, text, resource, data }: AlertNews): Details {
  // They know no test. That the sender is a member is true, and alarms nobody.
  if (kind === 'test') return { kind: 'node', desc: 'member' };
  if (kind === 'node') return { kind: 'node', desc: event === 'node-joined' ? 'member' : 'lost' };
  if (kind === 'fencing') {
    return {
      kind: 'fencing',
      desc: text,
      task: data.action ?? 'off',
      rc: event === 'fencing-succeeded' ? 0 : 1,
    } as Details;
  }
  const { operation = '', intervalMs = 0, exitCode = 0, expectedExitCode = 0, durationMs = 0 } = data;
  return {
    kind: 'resource',
    desc: describeOcfExit(Number(exitCode)),
    rsc: resource ?? '',
    task: String(operation),
    interval: Number(intervalMs),
    rc: Number(exitCode),
    target_rc: Number(expectedExitCode),
    status: 0,
    exec_time: Math.round(Number(durationMs)),
  };
}
