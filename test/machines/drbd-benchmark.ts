/**
 * One turn of `pnpm bench:failover --only drbd`: runs DRBD, a file system, an address and nginx under one product on two
 * user-mode Linux guests, and prints each outage as a line of JSON. It first prints how much slower a guest is than this machine.
 *
 * Usage: `node test/machines/drbd-benchmark.ts nyx|pacemaker [switchover] [failover]`
 */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { assert } from '@nyx/foundation';
import type { GuestMeasurement } from '../../tools/bench/guests.ts';
import { waitFor } from '../../tools/lab/deadline.ts';
import { requireCommand } from '../../tools/lab/system-command.ts';
import { ipmiParametersOf, SERVICE_ADDRESS } from '../../tools/lab/topology.ts';
import { WatchSession } from '../../tools/lab/watch-session.ts';
import { hasDrbdState } from './disk-checks.ts';
import { DEADLINE_MS } from './findings.ts';
import { REPOSITORY } from './image.ts';
import { type Pair, until } from './machine.ts';
import { areBothActive } from './observers.ts';
import { PRODUCTS, type Product } from './user-mode/benchmarked-products.ts';
import type { Guest } from './user-mode/guest.ts';
import { bmcAddress, GUEST_NAMES } from './user-mode/networks.ts';
import { runOnTwoGuests } from './user-mode/two-guests.ts';

const STEADY_MS = 1_000;
const DRBD_DEFAULTS = 'global { usage-count no; cmd-timeout-short 600; cmd-timeout-medium 600; }\n';
const SITE = 'server { listen 80 default_server; root /srv/nyx; add_header X-Nyx-Node $hostname; }\n';
/** Skips the initial synchronization. The page names both nodes, because the client expects the name of the node that serves it. */
const FORMAT = `set -e
drbdadm new-current-uuid --clear-bitmap data
drbdadm primary data
mkdir /tmp/page
echo ${GUEST_NAMES.join(' ')} >/tmp/page/index.html
mkfs.ext4 -q -d /tmp/page /dev/drbd0
drbdadm secondary data`;

/** Prints the time of the same commands on this machine and in the idle `guest`. */
async function printSlowdown(guest: Guest): Promise<void> {
  const bmc = Object.entries({ ...ipmiParametersOf(1), ip: bmcAddress(0), action: 'status' });
  const query = `printf '%s\\n' ${bmc.map((entry) => entry.join('=')).join(' ')} | fence_ipmilan`;
  for (const [what, command, times] of [
    ['starting a process', '/bin/true', 100],
    ['a power query', query, 2],
  ] as const) {
    const once = `${command} >/dev/null 2>&1`;
    const script = `set -e; ${once}; from=$(date +%s%N); for each in $(seq ${times}); do ${once}; done; echo $(($(date +%s%N) - from))`;
    const msOf = (nanoseconds: string): string => (Number(nanoseconds) / 1e6 / times).toFixed(1);
    const [here, there] = [await requireCommand('sh', ['-c', script]), await guest.must(script)];
    process.stdout.write(`--    ${what} takes ${msOf(here)} ms on this machine, and ${msOf(there)} ms in a guest\n`);
  }
}

/** Creates the volume with a page on it, and leaves DRBD down on both guests. */
async function createVolume(guests: Pair<Guest>, { drbdResource }: Product): Promise<void> {
  await Promise.all(
    guests.map(async (guest) => {
      await guest.write('/etc/drbd.d/global_common.conf', DRBD_DEFAULTS);
      await guest.write('/etc/drbd.d/data.res', drbdResource);
      await guest.write('/etc/nginx/sites-enabled/default', SITE);
      await guest.must('mkdir -p /srv/nyx && drbdadm create-md --force data && drbdadm up data');
    }),
  );
  await until('DRBD connects', DEADLINE_MS, async () => (await hasDrbdState(guests[0], 'cs:Connected')) || null);
  await guests[0].must(FORMAT);
  for (const guest of guests) await guest.must('drbdadm down data');
}

async function measure(guests: Pair<Guest>, product: Product, event: 'switchover' | 'failover') {
  await product.settle(guests[0]);
  await until(
    'both replicas are up to date',
    DEADLINE_MS,
    async () => (await hasDrbdState(guests[0], 'UpToDate/UpToDate')) || null,
  );
  // The client runs only during a measurement, because its requests slow a guest down.
  const client = [join(REPOSITORY, 'tools/lab/client-watch.ts'), SERVICE_ADDRESS];
  const watch = new WatchSession(spawn(process.execPath, client, { stdio: ['pipe', 'pipe', 'ignore'] }));
  await watch.untilSteady(STEADY_MS, DEADLINE_MS);
  const [active, other] = watch.pages.at(-1)?.node === guests[0].name ? guests : [guests[1], guests[0]];
  const atMs = Date.now();
  const move = Promise.resolve().then(async () => {
    await (event === 'failover' ? active.powerOff() : product.setStandby(active, true));
    await waitFor(`an HTTP response from ${other.name}`, DEADLINE_MS, () => watch.firstPage(other.name, atMs));
    await watch.untilSteady(STEADY_MS, DEADLINE_MS);
  });
  const fault = (await areBothActive(guests, move)) ? 'both guests were active at once' : null;
  const measurement: GuestMeasurement = { event, ...watch.outage(atMs, Date.now()), parts: [], fault };
  process.stdout.write(`${JSON.stringify(measurement)}\n`);
  await watch.end();
  return active;
}

async function scenario(guests: Pair<Guest>): Promise<void> {
  const [name = '', ...events] = process.argv.slice(2);
  const product = PRODUCTS.get(name);
  assert(product !== undefined, 'the first argument must be nyx or pacemaker');
  await printSlowdown(guests[1]);
  await createVolume(guests, product);
  await product.start(guests);
  if (events.includes('switchover')) await product.setStandby(await measure(guests, product, 'switchover'), false);
  if (events.includes('failover')) await measure(guests, product, 'failover');
}

// Both products get the same root disk.
process.exit(await runOnTwoGuests(scenario, ['pacemaker', 'pacemaker-cli-utils']));
