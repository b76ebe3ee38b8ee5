/**
 * One turn of `pnpm bench failover --only drbd`: runs DRBD, a file system, an address and nginx under one product on two
 * user-mode Linux guests, and prints each outage as a line of JSON. It first prints how much slower a guest is than this machine.
 *
 * Usage: `node test/machines/drbd-benchmark.ts nyx|pacemaker [switchover] [failover]`
 */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { assert } from '@nyx/foundation';
import type { GuestMeasurement } from '../../tools/bench/guests.ts';
import { WatchSession } from '../../tools/lab/clients/watch-session.ts';
import { waitFor } from '../../tools/lab/deadline.ts';
import { requireCommand } from '../../tools/lab/system-command.ts';
import { ipmiParametersOf, SERVICE_ADDRESS } from '../../tools/lab/topology.ts';
import { DEADLINE_MS } from './findings.ts';
import { REPOSITORY } from './image.ts';
import type { Pair } from './machine.ts';
import { areBothActive } from './observers.ts';
import {
  awaitFailoverReadiness,
  createVolume,
  PRODUCT_PACKAGES,
  PRODUCTS,
  type Product,
} from './user-mode/benchmarked-products.ts';
import type { Guest } from './user-mode/guest.ts';
import { bmcAddress } from './user-mode/networks.ts';
import { runOnTwoGuests } from './user-mode/two-guests.ts';

const STEADY_MS = 1_000;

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

async function measure(guests: Pair<Guest>, product: Product, event: 'switchover' | 'failover') {
  await awaitFailoverReadiness(guests[0], product);
  // The client runs only during a measurement, because its requests slow a guest down.
  const client = [join(REPOSITORY, 'tools/lab/clients/client-watch.ts'), SERVICE_ADDRESS];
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

process.exit(await runOnTwoGuests(scenario, PRODUCT_PACKAGES));
