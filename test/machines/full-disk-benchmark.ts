/**
 * One row of `pnpm bench faults` with DRBD: fills the root file system of the idle guest, and then powers off the active
 * guest or cuts the replication link. Prints the result as a line of JSON.
 *
 * Usage: `node test/machines/full-disk-benchmark.ts nyx|pacemaker full-disk-failover|full-disk-replication`
 */
import { assert, within } from '@nyx/foundation';
import { GUEST_FAULTS, RECOVERY_MAX_MS, type Recovery } from '../../tools/bench/sick-hosts.ts';
import { fillScript } from '../../tools/lab/controller/system-disk.ts';
import { waitFor } from '../../tools/lab/deadline.ts';
import { hasDrbdState, servedFile } from './disk-checks.ts';
import type { Pair } from './machine.ts';
import { areBothActive } from './observers.ts';
import { awaitFailoverReadiness, createVolume, PRODUCT_PACKAGES, PRODUCTS } from './user-mode/benchmarked-products.ts';
import type { Guest } from './user-mode/guest.ts';
import { runOnTwoGuests } from './user-mode/two-guests.ts';

const NOTE = 'written before the fault';
const writeFile = (guest: Guest, name: string) => guest.must(`dd of=/srv/nyx/${name} conv=fsync`, NOTE);

/** Each fault resolves once the service works again. */
const FAULTS: Readonly<Record<(typeof GUEST_FAULTS)[number], (active: Guest, idle: Guest) => Promise<unknown>>> = {
  async 'full-disk-failover'(active, idle) {
    await active.powerOff();
    // A request to the dead guest hangs, and must not hide the moment of the recovery.
    await waitFor('a page', RECOVERY_MAX_MS, async () =>
      (await within(servedFile('index.html'), 1000))?.includes(idle.name),
    );
  },
  'full-disk-replication'(active, idle) {
    idle.disconnect('link0');
    return writeFile(active, 'after');
  },
};

async function scenario(guests: Pair<Guest>): Promise<void> {
  const product = PRODUCTS.get(process.argv[2] ?? '');
  const name = GUEST_FAULTS.find((each) => each === process.argv[3]);
  assert(product !== undefined && name !== undefined, 'the arguments must name a product and a fault');
  await createVolume(guests, product, 'tolerant');
  // nginx creates its directories at its first start, which a real host has behind it.
  await Promise.all(guests.map((guest) => guest.must('nginx -t')));
  await product.start(guests, 'tolerant');
  await awaitFailoverReadiness(guests[0], product);
  const [active, idle] = (await hasDrbdState(guests[0], 'ro:Primary')) ? guests : [guests[1], guests[0]];
  await idle.must(fillScript('/var/filler'));
  await writeFile(active, 'before');
  const atMs = Date.now();
  const recovery = Promise.resolve().then(() =>
    within(
      FAULTS[name](active, idle).then(() => Date.now() - atMs),
      RECOVERY_MAX_MS,
    ),
  );
  const areBoth = await areBothActive(
    guests,
    recovery.then(() => {}),
  );
  const outageMs = await recovery;
  const isWriteLost = outageMs !== null && (await servedFile('before')) !== NOTE;
  const result: Recovery = {
    outageMs: outageMs ?? Date.now() - atMs,
    hasRecovered: outageMs !== null,
    fenced: (name === 'full-disk-failover' ? [idle] : guests)
      .filter(({ isRunning }) => !isRunning)
      .map((guest) => (guest === active ? 'active' : 'idle')),
    violation: areBoth ? 'both guests were active at once' : isWriteLost ? 'an acknowledged write was lost' : null,
  };
  process.stdout.write(`${JSON.stringify(result)}\n`);
}

process.exit(await runOnTwoGuests(scenario, PRODUCT_PACKAGES));
