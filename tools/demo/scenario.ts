/**
 * The demo's scenario: the cluster starts, the active node loses power and rejoins, and an operator moves the service.
 * Each step is shown with its equivalent command.
 */
import { NyxError } from '@nyx/foundation';
import type { Takeover } from '../lab/clients/takeover.ts';
import type { Outage } from '../lab/clients/watch-session.ts';
import { type ClusterSession, isServing, PAGE_RESOURCE } from '../lab/cluster-session.ts';
import { waitFor } from '../lab/deadline.ts';
import { reasonFor } from './reason.ts';
import type { Stage } from './stage.ts';

const MOVE_DEADLINE_MS = 60_000;
const STEADY_MS = 1_000;

export interface DemoResults {
  readonly takeover: Takeover;
  readonly takeoverOutage: Outage;
  readonly switchover: Outage;
  /** The command that triggered the switchover. */
  readonly switchoverCommand: string;
  /** Why the service ended up on its final node, according to the event log. */
  readonly why: string;
  readonly ok: boolean;
  readonly fault: string | null;
}

export const seconds = (milliseconds: number): string => `${(milliseconds / 1000).toFixed(2)} s`;

/** Runs the whole scenario once. Rejects if a step times out. */
export async function runScenario(session: ClusterSession, stage: Stage): Promise<DemoResults> {
  stage.title('starting the cluster');
  stage.event('Both nodes are starting nyxd. Once connected, they create the cluster from /etc/nyx/nyx.yaml.');
  await session.untilServing();
  const active = await session.activeNode();
  stage.result(`the service is running on ${active} and responding to the client`);

  const { takeover, outage } = await showFailover(session, stage, active);
  await showRejoin(session, stage, active);

  stage.title('moving the service with standby');
  const moved = await moveByStandby(session, stage);
  const fault = takeover.fault ?? moved.fault;
  return {
    takeover,
    takeoverOutage: outage,
    switchover: moved.outage,
    switchoverCommand: moved.command,
    why: moved.why,
    ok: fault === null,
    fault,
  };
}

/** Cuts the power of the active node and shows the failover. */
export async function showFailover(session: ClusterSession, stage: Stage, active: string) {
  stage.title(`power failure on ${active}`);
  stage.command(`pnpm lab kill ${active}`);
  const since = await newestEvent(session);
  const measured = await session.measureTakeover(active);
  const { takeover, outage } = measured;
  stage.result(`${takeover.to} took over; HTTP downtime ${seconds(outage.httpOutageMs)}`);
  stage.event(`detection ${takeover.detectionMs} ms, fencing ${takeover.fencingMs} ms, start ${takeover.startMs} ms`);
  stage.event(await explainPlacement(session, since));
  return measured;
}

export async function showRejoin(session: ClusterSession, stage: Stage, node: string): Promise<void> {
  stage.title(`powering on ${node}`);
  stage.command(`pnpm lab start ${node}`);
  await session.bringBack(node);
  stage.result(`${node} rejoined the cluster; the service stays on ${await session.activeNode()}`);
}

/** Puts the active node in standby, then ends the standby. Checks that the service moves and does not fail back. */
async function moveByStandby(session: ClusterSession, stage: Stage) {
  const from = await session.activeNode();
  const command = `nyxctl standby ${from}`;
  const since = await newestEvent(session);
  const { outage, to } = await standby(session, stage, from);
  const why = await explainPlacement(session, since);
  stage.event(why);
  stage.command('nyxctl unstandby --all');
  await operate(session, to, 'unstandby', '--all');
  await session.untilStatus('all nodes to be online and the cluster to be idle', MOVE_DEADLINE_MS, isServing);
  const stayed = await session.activeNode();
  const fault =
    to === from
      ? `the service did not move away from ${from}`
      : stayed === to
        ? null
        : `the service unexpectedly moved back to ${stayed}`;
  stage.result(`${from} is out of standby; the service stays on ${stayed}`);
  return { outage, command, why, fault };
}

/** Puts the active node in standby and measures the outage until another node responds steadily. */
export async function standby(
  session: ClusterSession,
  stage: Stage,
  from: string,
): Promise<{ readonly outage: Outage; readonly to: string }> {
  const startMs = Date.now();
  stage.command(`nyxctl standby ${from}`);
  await operate(session, from, 'standby', from);
  const page = await waitFor('an HTTP response from another node', MOVE_DEADLINE_MS, () => {
    const last = session.watch.pages.at(-1);
    return last && last.atMs > startMs && last.node !== from ? last : null;
  });
  await session.watch.untilSteady(STEADY_MS, MOVE_DEADLINE_MS);
  const outage = session.watch.outage(startMs, Date.now());
  stage.result(`${page.node} took over; HTTP downtime ${seconds(outage.httpOutageMs)}`);
  return { outage, to: page.node };
}

/** Runs nyxctl on a node and returns its output. If the command fails, rejects with its last output lines. */
export async function operate(session: ClusterSession, node: string, ...words: readonly string[]): Promise<string> {
  const { status, stdout, stderr } = await session.nyxctl(node, ...words);
  if (status !== 0) {
    const said = (stderr.trim() || stdout.trim()).split('\n').slice(-4).join('; ');
    throw new NyxError('NYX_LAB_COMMAND_FAILED', `nyxctl ${words.join(' ')} exited with status ${status}: ${said}`);
  }
  return stdout;
}

/** Returns the sequence number of the newest event, for fetching later events. */
export async function newestEvent(session: ClusterSession): Promise<number> {
  return (await session.status())?.lastEvent ?? 0;
}

/** Explains why the service is on its current node, using the events after `since`. */
export async function explainPlacement(session: ClusterSession, since: number): Promise<string> {
  return reasonFor(PAGE_RESOURCE, await session.activeNode(), await session.eventsAfter(since));
}
