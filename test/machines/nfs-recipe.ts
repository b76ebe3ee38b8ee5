/**
 * Runs `docs/guides/recipes/nfs.md` on two user-mode Linux guests with DRBD and IPMI fencing. A third guest mounts the export
 * once, and writes to one open and locked file through all faults.
 *
 * Usage: `node test/machines/nfs-recipe.ts [--keep]`
 */
import assert from 'node:assert/strict';
import { commandLinesIn, pageAt } from '../documentation/command-lines.ts';
import { type Cluster, checkWrites, type Service, testService } from '../namespaces/recipes/services/service.ts';
import { blockWith, recipe } from '../namespaces/support/recipes.ts';
import { withLongTimeouts } from './documented-setup.ts';
import { DEADLINE_MS, eventually, report } from './findings.ts';
import type { Pair } from './machine.ts';
import { DATA_DISK } from './user-mode/disks.ts';
import type { Guest } from './user-mode/guest.ts';
import { MONITOR_SECONDS, startReferenceStack } from './user-mode/reference-stack.ts';
import { runOnTwoGuests } from './user-mode/two-guests.ts';

/** What the scripts of the packages would do, which the guests' disk has only unpacked. */
const INSTALL = `cp /usr/share/nfs-common/conffiles/*.conf /etc
cp /usr/share/nfs-kernel-server/conffiles/etc.exports /etc/exports
systemctl enable nfs-client.target nfs-server`;

/** Linux fails a write with EIO if the client could not reclaim its lock. */
const WRITER = String.raw`use Fcntl qw(:DEFAULT :flock); use IO::Handle; $| = 1;
sysopen(my $file, '/mnt/lines', O_WRONLY | O_CREAT) or die "writer failed: $!";
flock($file, LOCK_EX) or die "writer failed: $!";
for (my $n = 1; ; $n++) {
  syswrite($file, "$n\n") && $file->sync or die "writer failed: $!";
  print "acknowledged $n.\n";
  select undef, undef, undef, 0.2;
}`;

const IDENTITY = 'systemctl show --property=InvocationID nfs-server';

function nfs(client: Guest): Service {
  const acknowledged = async (): Promise<readonly string[]> => {
    const { consoleOutput } = client;
    assert.equal(/writer failed.*/.exec(consoleOutput)?.[0], undefined);
    return consoleOutput.match(/(?<=acknowledged )\d+(?=\.)/g) ?? [];
  };
  return {
    async setUp(page, active, idle) {
      const install = `set -e; ${INSTALL}\n${blockWith(page, '/etc/exports')}\nsync`;
      await Promise.all([active, idle].map((host) => host.must(install)));
      await active.must(blockWith(page, 'install -d'));
    },
    async startClient(page) {
      client.powerOn();
      await client.booted();
      await client.write('/run/writer', WRITER);
      await client.must(`set -e; mkdir -p /mnt; ${blockWith(page, 'mount -t')} systemd-run perl /run/writer`);
    },
    check: (active) => checkWrites(active, '/srv/nyx/share/lines', acknowledged, DEADLINE_MS),
    identity: IDENTITY,
    async finish(active) {
      for (const fault of ['systemctl kill --signal=KILL nfs-mountd', 'rpc.nfsd 0']) {
        const before = await active.must(`${IDENTITY} && ${fault}`);
        await eventually(`Nyx restarts the server after ${fault}`, async () => {
          const now = await active.must(IDENTITY);
          return now !== before && !now.endsWith('=');
        });
        await this.check(active);
      }
    },
  };
}

const clusterOf = (hosts: Pair<Guest>): Cluster<Guest> => ({
  hosts,
  deadlineMs: DEADLINE_MS,
  get: (guest, path) => guest.api(path),
  post: (guest, path) => guest.api(path, 'POST'),
  async reboot(guest) {
    await guest.run('systemctl reboot');
    await eventually(`${guest.name} shuts down`, async () => !guest.isRunning);
  },
  boot: (guest) => guest.plugIn(),
  report: (passed) => report(passed, true),
});

async function scenario(guests: Pair<Guest>, client: Guest): Promise<void> {
  const replicate = commandLinesIn(pageAt('docs/guides/recipes.md')).filter((line) => line.includes(' DISK '));
  await startReferenceStack(guests, { resources: {} }, {}, replicate.join().replace('DISK', DATA_DISK));
  const page = recipe('nfs');
  const documents = page.documents.map((document) => withLongTimeouts(document, MONITOR_SECONDS));
  await testService(clusterOf(guests), { ...page, documents }, nfs(client));
}

process.exit(await runOnTwoGuests(scenario, ['nfs-kernel-server']));
