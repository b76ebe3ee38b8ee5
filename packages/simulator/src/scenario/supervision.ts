/**
 * Simulates a few minutes of process supervision on one host. Programs hang, crash, exit and return while the node
 * gains and loses quorum.
 */
import { WatchdogCore } from '@nyx/membership/core/guard/watchdog-core';
import type { SupervisionTerms } from '@nyx/membership/core/supervision/terms';
import { SupervisionGuaranteesHold } from '../checkers/supervision.ts';
import { EventQueue } from '../world/event-queue.ts';
import type { SeededRandom } from '../world/seeded-random.ts';
import { type Program, SupervisedPrograms } from '../world/supervised-programs.ts';

const DURATION_MS = 150_000;
const PROGRAMS = 4;
const LOOK_MS = 50;
const WATCHDOG_MS = 5000;
/** Watchdog inputs for a healthy node, so that only the supervised programs affect feeding. */
const WELL = { isOperational: true, quorate: true, twoNode: false, answeredMs: 0, runsResources: true } as const;
/** The minimum and maximum interval between faults. */
const FAULT_INTERVAL_MS = [300, 6000] as const;

function drawTerms(random: SeededRandom, index: number): SupervisionTerms {
  return {
    name: `program-${index}`,
    check: random.pick(['event', 'ping']),
    intervalMs: random.pick([0, 300, 1000, 5000]),
    recovery: random.pick(['restart', 'restart', 'quit', 'report']),
    whileQuorate: random.chance(0.3),
    vital: random.chance(0.7),
  };
}

/** Runs the supervision simulation and returns the checked property. Throws a `Violation` on failure. */
export function runSupervision(random: SeededRandom): { readonly property: string; readonly evaluations: number } {
  const queue = new EventQueue();
  const judge = new SupervisionGuaranteesHold(() => queue.nowMs);
  const terms = Array.from({ length: PROGRAMS }, (_, index) => drawTerms(random, index));
  const host = new SupervisedPrograms(queue, random.stream('host'), terms, judge);
  const watchdog = new WatchdogCore(LOOK_MS, false);
  watchdog.step({ type: 'opened', timeoutMs: WATCHDOG_MS, nowMs: queue.nowMs });
  const look = (): void => {
    judge.look(host);
    const facts = { ...WELL, unhealthy: host.core.unhealthy };
    const { device } = watchdog.step({ type: 'check', facts, nowMs: queue.nowMs });
    if (device === 'feed' && !host.isStalled) judge.onFed(host);
    queue.after(LOOK_MS, look);
  };
  const strikeLater = (): void => {
    const [low, high] = FAULT_INTERVAL_MS;
    queue.after(random.between(low, high), () => {
      strike(host, judge, random);
      strikeLater();
    });
  };
  for (const program of host.programs) host.launch(program);
  look();
  strikeLater();
  while (queue.runNext(DURATION_MS));
  return judge;
}

function strike(host: SupervisedPrograms, judge: SupervisionGuaranteesHold, random: SeededRandom): void {
  const program = random.pick(host.programs);
  const fault = random.pick(['hang', 'hang', 'die', 'die', 'break', 'leave', 'give up', 'stall', 'quorum', 'quorum']);
  if (fault === 'stall') host.stall(random.pick([10, 100, 1500]));
  else if (fault === 'quorum') {
    // Do not change quorum while the ring daemon is stalled: in production, quorum changes come from the stalled event
    // loop itself.
    if (host.isStalled) return;
    judge.onQuorum(!judge.isQuorate);
    host.give({ type: 'quorum', quorate: judge.isQuorate });
  } else if (!program.isAlive) startAgain(host, program);
  else if (program.client === null && fault === 'die') host.die(program);
  else if (program.client !== null && !program.isHung) harm(host, judge, program, fault);
}

/** Restarts a program that supervision will not restart, as an operator would. */
function startAgain(host: SupervisedPrograms, program: Program): void {
  if (program.terms.recovery !== 'restart' || program.isGivenUp) host.launch(program);
}

function harm(host: SupervisedPrograms, judge: SupervisionGuaranteesHold, program: Program, fault: string): void {
  const { client } = program;
  if (client === null) return;
  if (fault === 'hang') {
    program.isHung = true;
    judge.onHung(program);
  } else if (fault === 'leave') host.die(program, true);
  else if (fault === 'give up') {
    program.isGivenUp = true;
    host.give({ type: 'mark-failed', client, reason: 'unrecoverable error' });
    host.die(program);
  } else {
    program.isBroken = fault === 'break';
    host.die(program);
  }
}
