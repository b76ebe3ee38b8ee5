/** The guide's procedures for a lost peer and for a split brain. */
import { checkServes, eventsSince, hasDrbdState, statusOf, submitChange, write } from '../disk-checks.ts';
import { eventually, report } from '../findings.ts';
import type { Guest } from '../user-mode/guest.ts';
import { scribble, scribbledOn } from './disk-procedures.ts';
import {
  block,
  checkHealthy,
  checkProblem,
  checkRefused,
  checkStatus,
  enter,
  inline,
  type Procedure,
  problemsIn,
  putInStandby,
  setSpeed,
} from './steps.ts';

const WRITTEN_ALONE = '/srv/nyx/alone';

const lastResort = (lost: Guest): string => block('on the remaining host').replace('nyx-primary', lost.name);

async function loseHost(lost: Guest, survivor: Guest): Promise<void> {
  await lost.powerOff();
  await checkStatus(survivor, 'the host is fenced', ({ nodes }) => nodes.some(({ state }) => state === 'fenced'));
}

async function bootAlone(guest: Guest): Promise<void> {
  await guest.plugIn();
  await eventually(
    'the status advises a recovery',
    async () =>
      (await statusOf(guest))?.verdict.problems.some(({ nextStep }) => nextStep?.text.includes('nyxctl recover')) ===
      true,
  );
}

async function checkAdvice(survivor: Guest, lost: Guest): Promise<void> {
  const advice = new RegExp(`Start ${lost.name}.*last resort.*${lastResort(lost)}`);
  await checkProblem(survivor, advice);
  report('why has the same advice', advice.test(await enter(survivor, inline('nyxctl why data'))));
  report('the disk is not promoted', await hasDrbdState(survivor, 'ro:Secondary/'));
}

async function continueAlone(survivor: Guest, lost: Guest): Promise<void> {
  await enter(survivor, `${lastResort(lost)} --yes`);
  await checkServes(survivor, 'the remaining host runs the service');
  await checkProblem(survivor, new RegExp(`Only ${survivor.name} has up-to-date data`), /last resort|has failed/);
  await write(survivor, 'after the recovery');
}

async function discardChanges(discarded: Guest, kept: Guest): Promise<void> {
  await checkProblem(kept, /split brain.*back up its disk before.*--discard-my-data/);
  await enter(discarded, `test -b "$(${inline('drbdadm sh-ll-dev data')})"`);
  await enter(discarded, block('on the node whose changes you discard'));
  if (await hasDrbdState(kept, 'cs:StandAlone')) await enter(kept, block('on the other node, if it is StandAlone'));
}

/** Boots the old host, and resolves the split brain if DRBD does not. */
async function rejoin(old: Guest, survivor: Guest): Promise<void> {
  const seq = (await eventsSince(survivor, 0)).at(-1)?.seq ?? 0;
  const since = survivor.consoleOutput.length;
  const isSplit = () =>
    `${old.consoleOutput}${survivor.consoleOutput.slice(since)}`.includes('Split-Brain detected but unresolved');
  await old.plugIn();
  await eventually('DRBD has compared the disks', async () => isSplit() || hasDrbdState(old, 'ds:UpToDate/UpToDate'));
  if (isSplit()) {
    await checkProblem(survivor, /split brain/);
    const codes = (await eventsSince(survivor, seq)).map(({ code }) => code);
    report('the old disk is not logged as up to date', !codes.includes('replica-up-to-date'));
    await checkRefused(survivor, `nyxctl standby ${survivor.name}`, /NYX_CLUSTER_SERVICE_STOPS|--yes/);
    await discardChanges(old, survivor);
  }
  await checkServes(survivor, 'the service has stayed');
  report('the old host was not promoted', !old.consoleOutput.includes('role( Secondary -> Primary )'));
  report('only its extra writes are lost', (await survivor.run(`test -e ${WRITTEN_ALONE}`)).status === 1);
}

/** The remaining disk is only `Consistent`, but has every acknowledged write. */
async function blackout(active: Guest, idle: Guest): Promise<void> {
  await Promise.all([active.unplug(), idle.powerOff()]);
  await bootAlone(idle);
  const confirm = inline('nyxctl recover --confirm=NAME').replace('NAME', active.name);
  const { status, stdout } = await idle.run(`${confirm} --timeout 10min`);
  report('a plain recover reports that the service stays down', status === 1 && stdout.includes('nyxctl status'));
  await checkAdvice(idle, active);
  await continueAlone(idle, active);
  await rejoin(active, idle);
}

/** Wraps `drbdadm`, and fails the first promotion, which interrupts the command after it has taken the claim. */
const FAILING_DRBDADM = `#!/bin/sh
[ "$1" = primary ] || exec /sbin/drbdadm.real "$@"
mv /sbin/drbdadm.real /sbin/drbdadm; sync; exit 1
`;

async function outdated(active: Guest, idle: Guest): Promise<void> {
  const command = `${lastResort(active)} --yes`;
  await putInStandby(idle);
  await active.must(`echo lost >${WRITTEN_ALONE} && sync`);
  await loseHost(active, idle);
  await checkRefused(idle, command, /End any standby/);
  await submitChange(idle, `nodes/${idle.name}/unstandby`);
  await checkAdvice(idle, active);
  await idle.must('mv /sbin/drbdadm /sbin/drbdadm.real && install /dev/stdin /sbin/drbdadm', FAILING_DRBDADM);
  await checkRefused(idle, command, /repeat the command/);
  await checkProblem(idle, /last resort/);
  await continueAlone(idle, active);
  await enter(idle, command);
  report('the command is audited', JSON.stringify(await idle.api('audit')).includes('useLocalData'));
  await rejoin(active, idle);
}

/** The lost host was the last survivor, and has a claim of which the remaining host knows nothing. */
async function lastSurvivorLost(active: Guest, idle: Guest): Promise<void> {
  await loseHost(idle, active);
  await active.must(`echo lost >${WRITTEN_ALONE} && sync`);
  await active.unplug();
  await bootAlone(idle);
  await continueAlone(idle, active);
  await rejoin(active, idle);
  await dismissDivergence(idle);
}

/** Applying the configuration dismisses the versions that only the old host had. */
async function dismissDivergence(guest: Guest): Promise<void> {
  await checkProblem(guest, /made changes while separated/);
  const { document } = (await guest.api<{ document: string }>('configuration')) ?? {};
  await submitChange(guest, 'configuration', { document }, 'PUT');
}

const NOT_GIVEN_UP = 'written-after-the-choice';

/**
 * Lets the old host serve again after the other one has given up its writes, and then boots that one. Returns a function that
 * finds a command in the question of the status.
 */
async function holdOldHost(old: Guest, chosen: Guest): Promise<(command: RegExp) => string> {
  await loseHost(chosen, old);
  // The write waits for the claim, without which the old host would not promote its disk after a boot.
  await old.must(`echo lost >${WRITTEN_ALONE} && sync`);
  await old.unplug();
  await bootAlone(chosen);
  // The client's checks expect every line of `write` on both hosts, so the chosen host adds none.
  await enter(chosen, `${lastResort(old)} --yes`);
  await checkServes(chosen, 'the remaining host runs the service');
  await chosen.powerOff();
  await old.plugIn();
  await checkServes(old, 'the old host has continued by itself');
  await old.must(`echo ${NOT_GIVEN_UP} >${WRITTEN_ALONE} && sync`);
  await chosen.plugIn();
  await checkProblem(chosen, new RegExp(`on ${old.name} stays down`));
  await checkServes(chosen, 'the chosen host runs the service');
  report('DRBD is down on the old host', !(await hasDrbdState(old, 'ro:')));
  const status = await statusOf(chosen);
  const printed = (command: RegExp): string => command.exec(status ? problemsIn(status) : '')?.[0] ?? 'false';
  report('the status asks', true, await enter(chosen, 'nyxctl status || true; nyxctl why data'));
  await enter(old, `grep -qa ${NOT_GIVEN_UP} "$(${printed(/drbdadm sh-ll-dev \w+/)})"`);
  return printed;
}

/** DRBD reports a split brain instead of discarding the changes, if the surviving disk was forced while it was `Outdated`. */
async function awaitResynchronization(discarded: Guest, kept: Guest): Promise<void> {
  const isApart = () => hasDrbdState(kept, 'cs:StandAlone');
  await eventually(
    'DRBD has compared the disks',
    async () => (await hasDrbdState(kept, 'ds:UpToDate/UpToDate')) || isApart(),
  );
  if (await isApart()) await discardChanges(discarded, kept);
  await dismissDivergence(kept);
}

async function discardHeld(active: Guest, idle: Guest): Promise<void> {
  const cleanup = (await holdOldHost(active, idle))(/nyxctl cleanup \w+ --node [\w-]+/);
  await checkRefused(idle, cleanup, /replaces the writes that only/);
  await enter(idle, `${cleanup} --yes`);
  await awaitResynchronization(active, idle);
  report("the old host's writes are gone", (await idle.run(`test -e ${WRITTEN_ALONE}`)).status === 1);
}

async function keepHeld(active: Guest, idle: Guest): Promise<void> {
  const choice = (await holdOldHost(active, idle))(/nyxctl recover --confirm=[\w-]+ --use-local-data=\w+/);
  await loseHost(idle, active);
  await enter(active, `${choice} --yes`);
  await checkServes(active, 'the old host runs the service');
  await idle.plugIn();
  await awaitResynchronization(idle, active);
  await enter(active, `grep ${NOT_GIVEN_UP} ${WRITTEN_ALONE} && rm ${WRITTEN_ALONE}`);
}

async function inconsistent(active: Guest, idle: Guest): Promise<void> {
  await setSpeed(idle, 'slow');
  await idle.must('drbdadm invalidate data');
  await checkProblem(idle, /resynchronization is at/);
  await loseHost(active, idle);
  await checkProblem(idle, new RegExp(`Start ${active.name}.*no complete copy`), /last resort/);
  await checkRefused(idle, `${lastResort(active)} --yes`, /its disk is Inconsistent/);
  await setSpeed(idle, 'fast');
  await active.plugIn();
}

/** Writes to the disconnected secondary by hand, and returns when DRBD has given up on both nodes' changes. */
async function causeSplitBrain(active: Guest, idle: Guest): Promise<void> {
  await idle.must('drbdadm disconnect data');
  await checkProblem(active, new RegExp(`Only ${active.name} has up-to-date data`));
  await active.must(`echo lost >${WRITTEN_ALONE} && sync && rm ${WRITTEN_ALONE} && sync`);
  await submitChange(active, 'maintenance', { on: true, resources: ['data'] });
  await idle.must(`drbdadm primary --force data && ${scribble('/dev/drbd0')} && drbdadm secondary data`);
  await submitChange(active, 'maintenance', { on: false, resources: ['data'] });
  const since = [active, idle].map(({ consoleOutput }) => consoleOutput.length);
  await enter(idle, 'drbdadm connect data');
  await eventually('the kernel logs a split brain', async () =>
    [active, idle].some(({ consoleOutput }, index) =>
      consoleOutput.includes(inline('Split-Brain detected'), since[index]),
    ),
  );
  await checkProblem(active, new RegExp(`split brain.*${idle.name} has 256 KiB`));
}

async function splitBrain(active: Guest, idle: Guest): Promise<void> {
  await causeSplitBrain(active, idle);
  const kept = await scribbledOn(active);
  await discardChanges(idle, active);
  await checkHealthy(active);
  report("the promoted node's data was kept", (await scribbledOn(idle)) === kept);
}

async function discardPromoted(active: Guest, idle: Guest): Promise<void> {
  await causeSplitBrain(active, idle);
  const kept = await scribbledOn(idle);
  await enter(active, inline('nyxctl stop data'));
  await checkStatus(active, 'DRBD is down', ({ replicas }) => replicas.length === 0);
  await enter(active, inline('drbdadm up data'));
  await enter(active, block('on the node whose changes you discard'));
  await enter(idle, inline('drbdadm up data'));
  await eventually(
    'the disks are up to date',
    async () => (await active.must(inline('drbdadm dstate data'))) === inline('UpToDate/UpToDate'),
  );
  for (const guest of [active, idle]) await enter(guest, inline('drbdadm down data'));
  await enter(active, inline('nyxctl start data'));
  report("the other node's data was kept", (await scribbledOn(active)) === kept);
}

export const RECOVERY_PROCEDURES: Readonly<Record<string, Procedure>> = {
  outdated: { run: outdated, discardsWrites: true },
  blackout: { run: blackout },
  'last-survivor-lost': { run: lastSurvivorLost, discardsWrites: true },
  'discard-held': { run: discardHeld, discardsWrites: true },
  'keep-held': { run: keepHeld, discardsWrites: true },
  inconsistent: { run: inconsistent },
  'split-brain': { run: splitBrain },
  'discard-promoted': { run: discardPromoted, discardsWrites: true },
};
