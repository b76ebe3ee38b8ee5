/**
 * Migrates a Pacemaker cluster with real DRBD to Nyx, and back. In each scene the replication link breaks, the Primary
 * acknowledges further writes, and then loses power. The survivor must not promote its outdated disk.
 */
import { activeFirst, hasDrbdState, statusOf } from './disk-checks.ts';
import { eventually, report } from './findings.ts';
import type { Pair } from './machine.ts';
import { whileWriting } from './numbered-lines.ts';
import {
  awaitFailoverReadiness,
  createVolume,
  PRODUCT_PACKAGES,
  PRODUCTS,
  type Product,
} from './user-mode/benchmarked-products.ts';
import type { Guest } from './user-mode/guest.ts';
import { installUnits } from './user-mode/reference-stack.ts';
import { runOnTwoGuests } from './user-mode/two-guests.ts';

const [pacemaker, nyx] = [PRODUCTS.get('pacemaker'), PRODUCTS.get('nyx')] as [Product, Product];
const ADOPT = 'nyxctl adopt --drbd-fencing --timeout 10min';
const UNDO = 'nyxctl adopt --undo --timeout 10min';
const DRBD_FILE = pacemaker.drbdResource.replace('resource-and-stonith', 'resource-only');

const succeeds = async (guest: Guest, command: string): Promise<boolean> => (await guest.run(command)).status === 0;

async function expectRefusal(guest: Guest, command: string): Promise<void> {
  const { status, stderr } = await guest.run(command);
  report(`${command} refuses parted replicas`, status === 4 && stderr.includes('DRBD'), stderr.trim());
}

/** Kills the command when it prints `text`. */
const interrupt = (guest: Guest, command: string, text: string): Promise<string> =>
  guest.must(
    `rm -f /run/output; mkfifo /run/output; ${command} >/run/output & grep -q '${text}' /run/output && kill -KILL $!`,
  );

async function awaitHealth(guests: Pair<Guest>, manager: Product): Promise<void> {
  await awaitFailoverReadiness(guests[0], manager);
  await eventually('Nyx sees two current replicas', async () => {
    const status = await statusOf(guests[0]);
    const current = status?.replicas.filter(
      ({ disk, connection }) => disk === 'UpToDate' && connection === 'Connected',
    );
    return current?.length === 2 && status?.settled === true && status.overrides.length === 0;
  });
}

const setHandler = (guest: Guest, command: string): Promise<string> =>
  guest.must(`sed -i 's|fence-peer "[^"]*"|fence-peer "${command}"|' /etc/drbd.d/data.res`);

async function checkSiteHandlers([first, second]: Pair<Guest>): Promise<void> {
  await setHandler(second, '/bin/false');
  const unknown = await first.run(`${ADOPT} --yes`);
  report('an unknown handler needs consent', unknown.stderr.includes('--keep-drbd-handlers'), unknown.stderr);
  await second.write('/usr/local/sbin/wrapper', '#!/bin/sh\nexec /usr/lib/drbd/crm-fence-peer.sh\n', '755');
  await setHandler(second, '/usr/local/sbin/wrapper');
  const version = (await statusOf(first))?.configuration.version;
  await first.must('crm_resource --resource page --meta --set-parameter priority --parameter-value 1');
  const { status, stderr } = await first.run(`${ADOPT} --keep-drbd-handlers`);
  const isUntouched =
    (await succeeds(first, 'test ! -e /var/lib/nyx/handover')) &&
    (await statusOf(first))?.configuration.version === version;
  report("a wrapper of Pacemaker's handler is refused before any change", status === 4 && isUntouched, stderr);
  // The scenes depend on this edit.
  await setHandler(second, /fence-peer\s+"(.*)"/.exec(stderr)?.[1] ?? '');
}

async function checkReturnedHandler(idle: Guest): Promise<void> {
  await setHandler(idle, '/usr/lib/drbd/crm-fence-peer.sh');
  let remedy = '';
  await eventually("Pacemaker's handler is a problem, and no takeover is promised", async () => {
    const verdict = (await statusOf(idle))?.verdict;
    remedy = verdict?.problems.find(({ code }) => code === 'NYX_CLUSTER_HANDLER_NEEDS_PACEMAKER')?.nextStep?.text ?? '';
    return remedy !== '' && verdict?.takeover === null;
  });
  await setHandler(idle, /"(.*)"/.exec(remedy)?.[1] ?? '');
  await eventually('the remedy restores the takeover', async () => Boolean((await statusOf(idle))?.verdict.takeover));
}

async function hasFinishedFailover(survivor: Guest, manager: Product): Promise<boolean> {
  if (manager === pacemaker) return succeeds(survivor, 'crm_mon -1 | grep -q OFFLINE: && crm_resource --wait');
  const status = await statusOf(survivor);
  return status?.settled === true && status.nodes.some(({ state }) => state === 'fenced');
}

interface Scene {
  readonly beforeBreak?: (idle: Guest) => Promise<unknown>;
  readonly afterBreak: (idle: Guest) => Promise<unknown>;
  /** The cluster manager that is in control at the power cut. */
  readonly manager: Product;
}

/** Each scene begins where the previous one has ended. */
const SCENES: Readonly<Record<string, Scene>> = {
  'before the handover': { afterBreak: (idle) => expectRefusal(idle, ADOPT), manager: pacemaker },
  'during the handover': {
    beforeBreak: (idle) => interrupt(idle, ADOPT, 'now in maintenance'),
    async afterBreak(idle) {
      report('the ban becomes a claim', (await idle.must(ADOPT)).includes('will promote data only on'));
      report('the new policy is in effect', await succeeds(idle, 'drbdsetup show data | grep -q resource-and-stonith'));
    },
    manager: nyx,
  },
  'after the handover': {
    beforeBreak: checkReturnedHandler,
    afterBreak: (idle) => expectRefusal(idle, UNDO),
    manager: nyx,
  },
  'during the rollback': {
    beforeBreak: (idle) => interrupt(idle, UNDO, 'Waiting for Pacemaker'),
    async afterBreak(idle) {
      // Otherwise the ban from the handover could pass for the one that the rollback must write.
      await eventually('Pacemaker has a DC', () => succeeds(idle, 'crmadmin --dc_lookup --timeout 30s | grep -q nyx-'));
      await idle.must('cibadmin --delete --xpath \'//rsc_location[@rsc="data-clone"]\'');
      report('the claim becomes a ban', (await idle.must(UNDO)).includes('drbd-fence-by-handler'));
      report("DRBD's file is restored", (await idle.must('cat /etc/drbd.d/data.res')).trim() === DRBD_FILE.trim());
    },
    manager: pacemaker,
  },
};

async function play(guests: Pair<Guest>, name: string, { beforeBreak, afterBreak, manager }: Scene): Promise<void> {
  const [active, idle] = await activeFirst(guests);
  await whileWriting([active, idle], async () => {
    await beforeBreak?.(idle);
    active.disconnect('link0');
    await eventually(`${name}, the Primary writes alone`, () => hasDrbdState(active, 'UpToDate/Outdated'));
    await afterBreak(idle);
    await active.must('sync');
    await active.powerOff();
    await eventually('the dead node is fenced', () => hasFinishedFailover(idle, manager));
    report('the outdated disk is not promoted', !(await hasDrbdState(idle, 'ro:Primary')));
    active.reconnect();
    active.powerOn();
    await active.booted();
    if (manager === pacemaker) await active.must('systemctl start pacemaker');
    await awaitHealth(guests, manager);
  });
}

async function scenario(guests: Pair<Guest>): Promise<void> {
  const [first, second] = guests;
  await createVolume(guests, { ...pacemaker, drbdResource: DRBD_FILE }, 'tolerant');
  await pacemaker.start(guests, 'tolerant');
  await awaitFailoverReadiness(first, pacemaker);
  // A fenced node stays off until the scene has checked the survivor.
  await first.must('crm_attribute --name stonith-action --update off');
  await Promise.all(guests.map(installUnits));
  const { invitation, address } = JSON.parse(await first.must('nyxctl import --json')) as Record<string, string>;
  await second.must(`nyxctl join ${address} --timeout 10min`, invitation);
  await awaitHealth(guests, pacemaker);
  await checkSiteHandlers(guests);
  for (const [name, scene] of Object.entries(SCENES)) await play(guests, name, scene);
}

process.exit(await runOnTwoGuests(scenario, PRODUCT_PACKAGES));
