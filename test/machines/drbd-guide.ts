/**
 * Runs the procedures of `docs/guides/drbd.md` as printed, on two user-mode Linux guests with a writer. Prints one line per
 * check, and exits with status 1 if any fails.
 *
 * Usage: `pnpm e2e drbd-guide [--keep] [PROCEDURE...]`
 */
import { readFileSync } from 'node:fs';
import { assert } from '@nyx/foundation';
import { activeFirst, checkServes, submitChange, write } from './disk-checks.ts';
import { RARE_FAULTS } from './disk-faults.ts';
import { addSecondVolume, DISK_PROCEDURES, setUp } from './drbd-guide/disk-procedures.ts';
import { RECOVERY_PROCEDURES } from './drbd-guide/recovery-procedures.ts';
import { checkHealthy, checkProblem, enter, inline, type Procedure } from './drbd-guide/steps.ts';
import { report } from './findings.ts';
import type { Pair } from './machine.ts';
import { whileWriting } from './numbered-lines.ts';
import { chosenFaults } from './scenarios.ts';
import type { Guest } from './user-mode/guest.ts';
import { runOnTwoGuests } from './user-mode/two-guests.ts';

async function standby(active: Guest, idle: Guest): Promise<void> {
  await enter(active, inline('nyxctl standby NODE').replace('NODE', active.name));
  await checkServes(idle, 'the service has moved');
  await checkProblem(idle, new RegExp(`Only ${idle.name} has up-to-date data`));
  await submitChange(idle, `nodes/${active.name}/unstandby`);
}

/** Returns a fault of `pnpm e2e drbd` that already runs the guide's command. */
function ofFault(name: string): Procedure {
  const fault = RARE_FAULTS[name];
  assert(fault !== undefined, `there is a fault ${name}`);
  return { run: fault.inject };
}

async function runProcedure(guests: Pair<Guest>, { run, discardsWrites }: Procedure): Promise<void> {
  const pair = await activeFirst(guests);
  const complete = () => run(...pair).then(() => checkHealthy(pair[1]));
  if (!discardsWrites) return whileWriting(pair, complete);
  await whileWriting(pair, async () => {});
  await complete();
  await whileWriting(await activeFirst(guests), async () => {});
}

const procedures = chosenFaults<Procedure>({
  standby: { run: standby },
  ...DISK_PROCEDURES,
  ...RECOVERY_PROCEDURES,
  'dead-standby': ofFault('dead-standby'),
  'failover-test': ofFault('failover-test'),
  'second-volume': { run: addSecondVolume },
});

process.exit(
  await runOnTwoGuests(async (guests) => {
    await setUp(guests);
    const [active] = await activeFirst(guests);
    await write(active, 'after the setup');
    await checkHealthy(active);
    for (const [name, procedure] of procedures) {
      process.stdout.write(`--    ${name}\n`);
      await runProcedure(guests, procedure);
    }
    const secret = await active.must('cat /etc/nyx/secrets/drbd-data');
    report(
      'no journal has the shared secret',
      guests.every(({ consoleLog }) => !readFileSync(consoleLog, 'utf8').includes(secret)),
    );
  }),
);
