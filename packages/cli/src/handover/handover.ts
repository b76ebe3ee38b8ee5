/**
 * What both directions of `adopt` share. The current cluster manager stops managing first, and the other one starts once
 * both see the same state. The command keeps no state of its own, so any node can resume it (decision 0110).
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { ApiClient } from '@nyx/api/client';
import { readConfiguration, replicatedDisks } from '@nyx/config';
import { HANDOVER_LOCK, type HostState, type HostStep } from '@nyx/contract';
import { listed, marked, NyxError, within } from '@nyx/foundation';
import { handOverObstacles, isInMaintenance } from '@nyx/import';
import type { GroupHandle } from '@nyx/membership/client';
import type { CommandContext, GivenOptions } from '../command.ts';
import { readRunningCib, setMaintenanceMode, untilIdle } from '../pacemaker/host-pacemaker.ts';

export const ORIGIN = 'nyxctl adopt';
const POLL_MS = 1000;
/** The attributes that agents set in their probes, such as promotion scores, reach the CIB a little later. */
const AGREEMENT_MS = 10_000;

export interface Handover {
  readonly context: CommandContext;
  readonly options: GivenOptions;
  readonly api: ApiClient;
  readonly timeoutMs: number;
  /** The number of commands in the lock's process group, or 0 while this one is no member. */
  readonly lock: { members: number };
}

export type Host = HostState & { readonly node: string };

const refusal = (obstacles: readonly string[]): NyxError =>
  new NyxError('NYX_CLI_NOT_ADOPTED', `${obstacles.join('. ')}.`);

export function refuseFor(obstacles: readonly string[]): void {
  if (obstacles.length > 0) throw refusal(obstacles);
}

async function followLock({ lock }: Handover, events: GroupHandle['events'], onChange: () => void): Promise<void> {
  try {
    for await (const event of events) {
      if (event.type === 'message') continue;
      lock.members = event.members.length;
      onChange();
    }
  } catch {
    // The connection has ended, and with it the membership.
  }
  lock.members = 0;
  onChange();
}

/**
 * Runs `work` unless another `adopt` is running, which could end Pacemaker's maintenance mode at the wrong moment.
 * The command outlives a restart of nyxd, but its lock does not. So each step that gives control to a cluster manager
 * calls this again.
 */
export async function exclusively<Value>(
  handover: Handover,
  work: (handover: Handover) => Promise<Value>,
): Promise<Value> {
  const { context, lock, timeoutMs } = handover;
  // A second command is a member for a moment, until it finds that it is not alone.
  if (lock.members > 1) await delay(POLL_MS);
  const ifAlone = (): Promise<Value> => {
    if (lock.members !== 1) refuseFor([marked`Another \`nyxctl adopt\` is running in this cluster`]);
    return work(handover);
  };
  if (lock.members > 0) return ifAlone();
  return context.withRing(async (ring) => {
    const { events } = await ring.join(HANDOVER_LOCK);
    await within(new Promise<void>((resolve) => void followLock(handover, events, resolve)), timeoutMs);
    return ifAlone();
  });
}

/** Resolves like `work`, which must only wait, but rejects as soon as the user presses Ctrl-C. */
export const unlessInterrupted = <Value>({ context: { signal } }: Handover, work: Promise<Value>): Promise<Value> =>
  new Promise((resolve, reject) => {
    const giveUp = (): void => reject(refusal(['The handover was interrupted']));
    signal.addEventListener('abort', giveUp, { once: true });
    if (signal.aborted) giveUp();
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', giveUp));
  });

/** Waits until `look` finds no obstacle, and refuses with its last result after `limitMs`. */
export async function untilClear(
  handover: Handover,
  limitMs: number,
  look: () => Promise<readonly string[]>,
): Promise<void> {
  const deadlineMs = performance.now() + limitMs;
  for (let obstacles = await look(); obstacles.length > 0; obstacles = await look()) {
    if (performance.now() > deadlineMs) refuseFor(obstacles);
    await unlessInterrupted(handover, delay(POLL_MS));
  }
}

export function readDocument(document: string) {
  const read = readConfiguration(document, ORIGIN);
  if (!read.ok) throw refusal(read.errors.map(({ message }) => message));
  return { configuration: read.configuration, disks: replicatedDisks(read.configuration) };
}

export async function currentConfiguration({ api }: Handover) {
  const { document, version } = await api.configuration();
  return { document, version, ...readDocument(document) };
}

/** Runs a step on the hosts that can be reached, and names the others. */
export async function onHosts({ api }: Handover, step: HostStep, volumes?: readonly string[]) {
  const results = await api.handover.step(step, volumes);
  const absent = (await api.nodes())
    .map(({ name }) => name)
    .filter((name) => !results.some(({ node }) => node === name));
  return { hosts: results.flatMap(({ node, state }): Host[] => (state ? [{ node, ...state }] : [])), absent };
}

export async function onAllHosts(
  handover: Handover,
  step: HostStep,
  volumes?: readonly string[],
): Promise<readonly Host[]> {
  const { hosts, absent } = await onHosts(handover, step, volumes);
  if (absent.length > 0) refuseFor([`Nyx does not answer on ${listed(absent)}`]);
  return hosts;
}

/** Returns the function that asks the operator, or `null` in a script. */
export const promptOf = ({ context, options }: Handover) => (options.has('yes') ? null : context.terminal.confirm);

/** Prints the steps, and asks on a terminal. A script needs no `--yes`, because no step interrupts a service. */
export async function confirmSteps(handover: Handover, steps: readonly (string | false)[]): Promise<void> {
  const { terminal } = handover.context;
  terminal.print('The resources keep running during these steps:');
  const numbered = steps.filter(Boolean).map((step, index) => `  ${index + 1}. ${step}`);
  for (const line of numbered) terminal.print(line);
  if ((await promptOf(handover)?.('Continue?')) === false) refuseFor(['The handover was not confirmed']);
}

export async function suspendPacemaker(handover: Handover): Promise<void> {
  await setMaintenanceMode('true');
  await unlessInterrupted(handover, untilIdle(handover.timeoutMs));
  if (!isInMaintenance(await readRunningCib(), Date.now()))
    refuseFor(["Pacemaker's configuration has a second maintenance-mode property that keeps maintenance mode off"]);
}

export async function probeAgain(handover: Handover): Promise<void> {
  const { api, timeoutMs } = handover;
  const { outcome } = await unlessInterrupted(handover, api.cleanup(null, null, { timeoutMs }));
  if (outcome?.settled !== true) refuseFor(['Nyx did not finish probing all resources in time']);
}

/** Refuses unless both cluster managers see the same state. `document` is Nyx's configuration in its managing form. */
export const requireAgreement = (handover: Handover, to: 'Nyx' | 'Pacemaker', document: string): Promise<void> =>
  untilClear(handover, AGREEMENT_MS, async () =>
    handOverObstacles({
      to,
      cib: await readRunningCib(),
      document,
      status: await handover.api.status(),
      nowMs: Date.now(),
    }),
  );
