/**
 * Takes the reference stack through faults on two user-mode Linux guests with DRBD and IPMI fencing. Prints one line per
 * check and the time account of each failover, and exits with status 1 if any check fails.
 *
 * Usage: `pnpm e2e drbd [--keep] [--all | FAULT...]`
 */
import { alertTextsIn, isAlertedOnce } from '../../tools/lab/servers/chat-alerts.ts';
import { activeFirst, checkRoles, isSyncedSecondary, statusOf, write } from './disk-checks.ts';
import { RARE_FAULTS } from './disk-faults.ts';
import { FAILOVER_TRIGGERS, type Fault } from './failover-triggers.ts';
import { eventually, report } from './findings.ts';
import { type Pair, until } from './machine.ts';
import { whileWriting } from './numbered-lines.ts';
import { areBothActive, chat } from './observers.ts';
import { chosenFaults } from './scenarios.ts';
import type { Guest } from './user-mode/guest.ts';
import { runReplicate, startReferenceStack } from './user-mode/reference-stack.ts';
import { runOnTwoGuests } from './user-mode/two-guests.ts';

/** How long to wait for alerts. A recovery alert is sent only after the recovery has lasted for several seconds. */
const ALERT_DEADLINE_MS = 120_000;

/**
 * Waits until failover is possible again, and then checks the alerts received after the first `alertsBefore` chat
 * messages.
 */
async function checkRecovery([machine]: Pair<Guest>, alertsBefore: number, outage: Fault['outage']): Promise<void> {
  await eventually('failover is possible', async () => {
    const status = await statusOf(machine);
    return status?.settled === true && status.takeoverGaps?.length === 0 && status.overrides.length === 0;
  });
  const wereSentOnce = await until(
    'the expected alerts arrive',
    ALERT_DEADLINE_MS,
    async () => isAlertedOnce(chat.slice(alertsBefore), outage) || null,
  ).catch(() => false);
  report('each alert was sent exactly once', wereSentOnce, alertTextsIn(chat.slice(alertsBefore)).join(' | '));
}

async function runFault(machines: Pair<Guest>, name: string, { inject, outage, promotesBoth }: Fault): Promise<void> {
  process.stdout.write(`--    ${name}\n`);
  const alertsBefore = chat.length;
  const pair = await activeFirst(machines);
  const fault = name === 'idle-cut' ? inject(...pair) : whileWriting(pair, () => inject(...pair));
  if (promotesBoth) await fault;
  else report('the two machines were never seen active at once', !(await areBothActive(machines, fault)));
  await checkRecovery(machines, alertsBefore, outage);
}

async function scenario(machines: Pair<Guest>): Promise<void> {
  await startReferenceStack(machines, { watchdog: { timeout: '60s' } }, {});
  const [holder, other] = await activeFirst(machines);
  report('one machine is promoted and runs the service', true, holder.name);
  await write(holder, 'before the first fault');
  await eventually('the other replica is up to date', () => isSyncedSecondary(other));
  await checkRoles(holder, other);
  report('a second replicate changes nothing', (await runReplicate(holder, '--overwrite')) === false);
  await checkRecovery(machines, 0, null);
  for (const [name, fault] of chosen) await runFault(machines, name, fault);
}

const chosen = chosenFaults({ ...FAILOVER_TRIGGERS, ...RARE_FAULTS }, Object.keys(FAILOVER_TRIGGERS));

process.exit(await runOnTwoGuests(scenario));
