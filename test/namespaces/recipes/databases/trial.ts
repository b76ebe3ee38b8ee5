/** The steps that the faults of a database share. */
import type { JournalEntry } from '@nyx/contract';
import { waitFor } from '../../../../tools/lab/deadline.ts';
import type { Database, Roles } from './database.ts';
import { type DatabasePair, RECOVERY_DEADLINE_MS } from './pair.ts';
import type { Writer } from './writer.ts';

export interface Trial {
  readonly database: Database;
  readonly pair: DatabasePair;
  readonly writer: Writer;
  /** Waits until writes succeed, prints the figures since the previous check, and fails if a write is lost. */
  check(event: string): Promise<void>;
}

/** Begins and ends with a primary and a current replica. */
export type Fault = (trial: Trial, roles: Roles) => Promise<void>;

export const swapped = ({ primary, replica }: Roles): Roles => ({ primary: replica, replica: primary });

/** Runs a script on `node`, and waits until the cluster has noticed a failure. */
export async function causeFailure({ pair }: Trial, node: string, script: string): Promise<void> {
  const before = (await pair.untilStatus('a status')).lastEvent;
  await pair.run(node, script);
  const isFailure = ({ kind }: JournalEntry): boolean => kind === 'failure';
  const hasFailed = async () => (await pair.eventsAfter(before)).some(isFailure);
  await waitFor(`a failure on ${node}`, RECOVERY_DEADLINE_MS, hasFailed, () => pair.describe(), 500);
  await pair.untilStatus('the end of the recovery', ({ settled }) => settled);
}

/** Kills the server's main process, as the OOM killer would. */
export const crash = (trial: Trial, node: string): Promise<void> =>
  causeFailure(trial, node, `kill -KILL "$(head -n 1 ${trial.database.pidFile})"`);

/** Returns a script that suspends all processes of the server. */
export const freeze = ({ pidFile }: Database): string =>
  `pid=$(head -n 1 ${pidFile}); kill -STOP $pid $(pgrep -P $pid)`;

/** Cuts the power of `node`, and waits until its peer knows that it is off. */
export async function cutPower({ pair }: Trial, node: string): Promise<void> {
  await pair.powerOff(node);
  await pair.untilStatus(
    `${node} fenced`,
    ({ nodes, settled }) => settled && nodes.some(({ name, state }) => name === node && state === 'fenced'),
  );
}

/** Gives `node` a new copy, as the recipe says. */
export async function rebuild({ pair }: Trial, node: string): Promise<void> {
  await pair.run(node, `${pair.documented('nyxctl database rebuild', node)} --yes`);
}

/** Promotes the copy on `node`, as the recipe says. */
export async function promote({ pair }: Trial, node: string): Promise<void> {
  await pair.run(node, `${pair.documented('nyxctl database promote', node)} --accept-data-loss`);
}
