/**
 * Runs the ring's watchdog code inside a guest of `watchdog-drivers.ts`, with a peer that answers until the last step.
 * Each argument names a step. The results go to the console, as lines that begin with `nyx:`.
 */
import { closeSync, readFileSync, writeSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { errorMessage, silentLog } from '@nyx/foundation';
import { openDeviceForWriting } from '@nyx/foundation/files';
import { cLibrary } from '../../packages/daemon/src/kernel/c-library.ts';
import { openWatchdogHost } from '../../packages/daemon/src/kernel/watchdog-device.ts';
import { Watchdog } from '../../packages/membership/src/io/watchdog.ts';
import { WatchdogStore } from '../../packages/membership/src/io/watchdog-store.ts';

if (!readFileSync('/proc/cmdline', 'utf8').includes('nyx_script='))
  throw new Error('This program resets its machine. Run it only through: pnpm e2e watchdog-drivers');

const SETTINGS = { device: '/dev/watchdog', timeoutMs: 6000 };
/** Even a device that counts down twice expires in this time. */
const EXPIRY_MS = 2.5 * SETTINGS.timeoutMs;
const TICK_MS = 200;
const WDIOC_SETPRETIMEOUT = 0xc0045708;

const say = (text: string): number => writeSync(1, `nyx: ${text}\n`);

let partitionedAtMs: number | null = null;
const silentMs = (): number => (partitionedAtMs === null ? 0 : performance.now() - partitionedAtMs);

const host = await openWatchdogHost('/run', false);
// The guest's clock races while it waits for files. So the successor loads its code first, and then waits for the crash.
if (process.argv.includes('partition')) readFileSync(0);

const watchdog = new Watchdog({
  device: null,
  host,
  store: new WatchdogStore({ self: 'guest', runDirectory: '/run', stateDirectory: '/run' }),
  detectionMs: 700,
  hasBeenQuorate: true,
  clock: { nowMs: () => performance.now() },
  log: { ...silentLog, log: (_level, message, fields) => void writeSync(1, `${message} ${JSON.stringify(fields)}\n`) },
  facts: () => ({
    ...{ unhealthy: [], isOperational: true, quorate: true, twoNode: true, runsResources: true },
    ...{ answeredMs: silentMs(), peerAnsweredMs: silentMs() },
  }),
  publish() {},
  rememberQuorate() {},
});

async function outlive(period: string): Promise<void> {
  await delay(EXPIRY_MS);
  say(`outlived ${period}`);
}

const STEPS: Readonly<Record<string, () => Promise<unknown>>> = {
  /** Leaves a pretimeout that would expire 1 s after each feed. */
  async pretimeout() {
    const library = await cLibrary();
    const fd = openDeviceForWriting(SETTINGS.device);
    const seconds = Buffer.from(Uint32Array.of(SETTINGS.timeoutMs / 1000 - 1).buffer);
    if (library.ioctl(fd, WDIOC_SETPRETIMEOUT, seconds) === 0) say('pretimeout set');
    writeSync(fd, 'V');
    closeSync(fd);
  },
  refusal: () => watchdog.arm(SETTINGS).catch((error: unknown) => say(`refused ${errorMessage(error)}`)),
  async crash() {
    await watchdog.arm(SETTINGS);
    await outlive('feeding');
    watchdog.disarm();
    await outlive('disarming');
    await watchdog.arm(SETTINGS);
    process.kill(process.pid, 'SIGKILL');
  },
  async partition() {
    await outlive('a crash');
    say(`promised ${JSON.stringify(await watchdog.arm(SETTINGS))}`);
    partitionedAtMs = performance.now();
    while (silentMs() < 4 * EXPIRY_MS) {
      await delay(TICK_MS);
      say(`silent ${Math.round(silentMs())}`);
    }
    say('was not reset');
  },
};

watchdog.start();
for (const name of process.argv.slice(2)) await STEPS[name]?.();
process.exit(0);
