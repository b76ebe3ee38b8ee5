/**
 * Tests a DRBD cluster with a witness and `softdog` on two user-mode Linux guests. Prints one line per check, and exits
 * with status 1 if any fails.
 *
 * Usage: `pnpm e2e drbd-witness [--keep] [FAULT...]`
 */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { activeFirst, checkServes, isSyncedSecondary, isWatchdogFed, statusOf, write } from './disk-checks.ts';
import { eventually, report } from './findings.ts';
import { REPOSITORY, run } from './image.ts';
import type { Pair } from './machine.ts';
import { whileWriting } from './numbered-lines.ts';
import { areBothActive } from './observers.ts';
import { chosenFaults } from './scenarios.ts';
import type { Guest } from './user-mode/guest.ts';
import { hostAddress } from './user-mode/networks.ts';
import { startReferenceStack } from './user-mode/reference-stack.ts';
import { runOnTwoGuests, SCRATCH } from './user-mode/two-guests.ts';
import { WITNESS_FAULTS, type WitnessFault } from './witness-faults.ts';

/** Starts a witness server on the service network, and a cluster that uses it. The server ends with the namespace. */
async function startCluster(guests: Pair<Guest>): Promise<void> {
  const command = [join(REPOSITORY, 'packages/daemon/src/nyxd.ts'), 'witness'];
  const state = ['--state-dir', join(SCRATCH, 'witness')];
  const { token, fingerprint } = JSON.parse(run(process.execPath, [...command, 'token', 'web', '--json', ...state]));
  spawn(process.execPath, [...command, ...state], { stdio: ['ignore', 'ignore', 'inherit'] });
  const witness = {
    ...{ backend: 'nyx', url: `https://${hostAddress('service')}:2225`, fingerprint },
    ...{ credentials: { secret: 'witness' }, timeout: '6s' },
  };
  await startReferenceStack(
    guests,
    { witness, watchdog: { 'self-fencing': true, timeout: '30s' } },
    { witness: token },
  );
  // Otherwise a restart of nyxd would pass whenever it is faster than the watchdog.
  report(
    'the watchdogs can be disarmed',
    guests.every((guest) => guest.consoleOutput.includes('(nowayout=0)')),
  );
}

/** Waits until the cluster can survive the next fault, and returns the guests with the active one first. */
async function redundantPair(guests: Pair<Guest>): Promise<Pair<Guest>> {
  const [active, standby] = await activeFirst(guests);
  await eventually('the standby has an up-to-date replica', () => isSyncedSecondary(standby));
  await eventually('the witness is ready, both watchdogs are armed, and no promotion claim is left', async () => {
    const status = await statusOf(active);
    const isReady = status?.settled === true && status.witness?.state === 'ready' && status.overrides.length === 0;
    return isReady && (await isWatchdogFed(active)) && (await isWatchdogFed(standby));
  });
  return [active, standby];
}

async function runFault(pair: Pair<Guest>, name: string, fault: WitnessFault): Promise<Pair<Guest>> {
  process.stdout.write(`--    ${name}\n`);
  const [active, standby] = pair;
  const expectedResets = [active.watchdogResets + (fault.resetsActive ? 1 : 0), standby.watchdogResets];
  const injected = whileWriting(pair, () => fault.inject(active, standby));
  report('the two hosts were never seen active at once', !(await areBothActive(pair, injected)));
  const next = await redundantPair(pair);
  await checkServes(next[0], 'the service runs');
  report(
    fault.resetsActive ? 'the watchdog reset only the active host' : 'no watchdog expired',
    pair.every((guest, index) => guest.watchdogResets === expectedResets[index]),
  );
  return next;
}

const faults = chosenFaults(WITNESS_FAULTS);

process.exit(
  await runOnTwoGuests(async (guests) => {
    await startCluster(guests);
    let pair = await redundantPair(guests);
    await write(pair[0], 'before the first fault');
    for (const [name, fault] of faults) pair = await runFault(pair, name, fault);
  }),
);
