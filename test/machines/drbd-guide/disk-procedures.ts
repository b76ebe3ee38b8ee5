/** The guide's procedures for the disks: setting up, verifying, growing and replacing them, and changing a setting. */
import { assert } from '@nyx/foundation';
import { activeFirst, hasDrbdState, submitChange } from '../disk-checks.ts';
import { report } from '../findings.ts';
import type { Pair } from '../machine.ts';
import type { Guest } from '../user-mode/guest.ts';
import { addVolume, startReferenceStack } from '../user-mode/reference-stack.ts';
import { SpareDisk } from '../user-mode/spare-disks.ts';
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

const FILE = '/etc/drbd.d/data.res';
const FIRST_SIZE_MIB = 16;
/** Blocks that the file system does not use, as the options of `dd`. */
const UNUSED = { read: 'bs=64K skip=200 count=4 iflag=direct', write: 'bs=64K seek=200 count=4 oflag=direct' };

const disks = new Map<Guest, SpareDisk>();

function diskOf(guest: Guest): SpareDisk {
  const disk = disks.get(guest);
  assert(disk !== undefined, 'the volume is set up');
  return disk;
}

/** Gives the guest an empty disk, and returns its kernel name. */
function installDisk(guest: Guest): Promise<string> {
  disks.set(guest, new SpareDisk(guest, disks.get(guest)?.sizeMib ?? FIRST_SIZE_MIB));
  return diskOf(guest).install();
}

/** Overwrites 256 KiB that the file system does not use. */
export const scribble = (device: string): string => `dd if=/dev/urandom of=${device} ${UNUSED.write}`;

/** Returns the digest of the blocks that {@link scribble} writes, on the guest's own disk. */
export const scribbledOn = (guest: Guest): Promise<string> =>
  guest.must(`dd if=${diskOf(guest).link} ${UNUSED.read} | md5sum`);

async function checkFiles(guests: Pair<Guest>): Promise<void> {
  const [first = '', second] = await Promise.all(
    guests.map(async (guest) =>
      (await guest.must(`sync -f /etc; stat -c %a ${FILE}; cat ${FILE}`)).replace(diskOf(guest).link, 'LINK'),
    ),
  );
  report('the files differ only in the stable name of the disk', first === second && first.includes('disk LINK;'));
  report('only root can read the shared secret', /^600\n.*shared-secret "\w{48}"/s.test(first));
}

export async function setUp(guests: Pair<Guest>): Promise<void> {
  const [disk = ''] = await Promise.all(guests.map(installDisk));
  await startReferenceStack(
    guests,
    { watchdog: { timeout: '60s' } },
    {},
    block('on both nodes').replace('/dev/sdb', disk),
  );
  await checkFiles(guests);
}

/** Damages the disk of `wrong`, finds that, and overwrites it with the guide's `command`. */
async function verify(right: Guest, wrong: Guest, command: string): Promise<void> {
  const expected = await scribbledOn(right);
  await wrong.must(scribble(diskOf(wrong).link));
  await setSpeed(right, 'slow');
  await enter(right, block('on one node, to verify'));
  await checkStatus(right, 'the status shows the verification', ({ replicas }) =>
    replicas.every(({ verifying }) => verifying),
  );
  await setSpeed(right, 'fast');
  await checkProblem(right, /256 KiB that differ.*cannot tell which copy is right. Back up the data first/);
  await checkStatus(
    right,
    'the status has the command of the guide, and still promises a takeover',
    (status) => problemsIn(status).includes(command) && status.takeoverGaps?.length === 0,
  );
  report('Nyx has left the blocks as they are', (await scribbledOn(wrong)) !== expected);
  await setSpeed(wrong, 'slow');
  await enter(wrong, command);
  await checkProblem(right, /is at [1-9]\d? %.*Wait until/, /Reconnect|differ/);
  await wrong.must('drbdadm pause-sync data');
  await checkProblem(right, /is paused at.*on both nodes: drbdadm resume-sync all/);
  // The command fails on a node that has not paused.
  for (const guest of [right, wrong]) await guest.run('drbdadm resume-sync all');
  await setSpeed(wrong, 'fast');
  await checkHealthy(right);
  for (const guest of [right, wrong])
    report(`${guest.name} has the right copy`, (await scribbledOn(guest)) === expected);
}

async function grow(active: Guest, idle: Guest): Promise<void> {
  const blocks = async () => Number(await active.must('stat -f -c %b /srv/nyx'));
  const before = await blocks();
  for (const disk of [active, idle].map(diskOf)) await disk.set('working', disk.sizeMib + 8);
  await setSpeed(idle, 'slow');
  await enter(active, block('on the promoted node, to grow'));
  await checkProblem(active, /is at \d+ %.*Wait until/, /Reconnect/);
  await setSpeed(idle, 'fast');
  report('the file system has grown', (await blocks()) > before);
}

async function failDisk(guest: Guest): Promise<void> {
  await diskOf(guest).set('failed');
  await checkProblem(
    guest,
    new RegExp(`${guest.name} has lost the backing disk.*repeat .nyxctl replicate`),
    /Reconnect/,
  );
}

const replacement = async (guest: Guest): Promise<string> =>
  block('on the node with the new disk').replace('DISK', await installDisk(guest));

async function repairDisk(_active: Guest, idle: Guest): Promise<void> {
  await failDisk(idle);
  await diskOf(idle).set('working');
  await enter(idle, inline('drbdadm attach data'));
}

async function replaceWhileUp(active: Guest, idle: Guest): Promise<void> {
  await failDisk(active);
  await checkStatus(idle, 'the service has moved', ({ services }) =>
    services.every(({ nodes }) => nodes.includes(idle.name)),
  );
  await enter(active, await replacement(active));
  await checkFiles([active, idle]);
}

async function replaceWhileDown(active: Guest, idle: Guest): Promise<void> {
  await failDisk(idle);
  await putInStandby(idle);
  await submitChange(idle, `nodes/${idle.name}/unstandby`);
  await checkProblem(idle, /data has failed on/, /split brain/);
  const cleanup = inline('nyxctl cleanup data');
  report('replicate names the next step', (await enter(idle, await replacement(idle))).includes(cleanup));
  await enter(idle, cleanup);
  await checkFiles([active, idle]);
}

async function replaceByHand(active: Guest, idle: Guest): Promise<void> {
  const old = diskOf(idle).link;
  await failDisk(idle);
  await installDisk(idle);
  await idle.must(`sed -i 's|${old}|${diskOf(idle).link}|' ${FILE}`);
  await enter(idle, `${inline('drbdadm create-md data')} && ${inline('drbdadm attach data')}`);
  await checkFiles([active, idle]);
}

/** Like a new host, the node has no resource file, and the cluster key has changed since the setup. */
async function replaceWithoutFile(active: Guest, idle: Guest): Promise<void> {
  const command = await replacement(idle);
  await checkRefused(idle, command, /first put this node in standby/);
  await submitChange(active, 'ring/rotate-key');
  await putInStandby(idle);
  await idle.must(`rm ${FILE}`);
  await enter(idle, command);
  report('DRBD stays down in standby', !(await hasDrbdState(idle, 'ds:')));
  await checkFiles([active, idle]);
  await submitChange(idle, `nodes/${idle.name}/unstandby`);
}

async function changeSetting(...guests: Pair<Guest>): Promise<void> {
  for (const [from, to] of [
    ['resource-and-stonith', 'resource-only'],
    ['resource-only', 'resource-and-stonith'],
  ])
    for (const guest of guests) {
      await enter(guest, `sed -i s/${from}/${to}/ ${FILE} && ${inline('drbdadm adjust data')}`);
      report(`DRBD uses ${to}`, (await guest.must('drbdsetup show data')).includes(`${to};`));
    }
  await checkFiles(guests);
}

/** The other procedures expect one volume, so this one comes last. */
export async function addSecondVolume(...guests: Pair<Guest>): Promise<void> {
  for (const guest of guests)
    await guest.must(`ln -s ${await new SpareDisk(guest, FIRST_SIZE_MIB).install()} /dev/sdc`);
  await addVolume(guests, `${block('on both nodes').replace('/dev/sdb /srv/nyx', '/dev/sdc /srv/logs')} --name logs`);
  await checkStatus(
    guests[0],
    'the status shows both volumes as up to date',
    ({ replicas }) => replicas.filter(({ disk }) => disk === 'UpToDate').length === 4,
  );
  const [active] = await activeFirst(guests);
  report('the service has both file systems', (await active.run('mountpoint /srv/logs')).status === 0);
}

export const DISK_PROCEDURES: Readonly<Record<string, Procedure>> = {
  'verify-unpromoted': { run: (active, idle) => verify(active, idle, block('on the unpromoted node, if its copy')) },
  'verify-promoted': { run: (active, idle) => verify(idle, active, block('on the promoted node, if its copy')) },
  grow: { run: grow },
  'repair-disk': { run: repairDisk },
  'replace-while-up': { run: replaceWhileUp },
  'replace-while-down': { run: replaceWhileDown },
  'replace-by-hand': { run: replaceByHand },
  'replace-without-file': { run: replaceWithoutFile },
  setting: { run: changeSetting },
};
