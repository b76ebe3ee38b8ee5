/**
 * Driver for a kernel watchdog device, which resets the host unless it is written to in time.
 *
 * Writing any byte feeds the watchdog. Writing `V` before closing disarms it (magic close). The timeout is set and read
 * with ioctl. If libc cannot be loaded, the timeout is read from sysfs and left unchanged.
 *
 * Linux also feeds the watchdog when its timeout is set and when it is closed without `V`. Some drivers feed it on
 * open, and when the pretimeout is set. See `watchdog/watchdog-api` and `driver-api/ipmi` in the kernel's documentation.
 */

import { execFile } from 'node:child_process';
import { closeSync, existsSync, readFileSync, readlinkSync, realpathSync, statSync, writeSync } from 'node:fs';
import { basename } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import { t } from '@nyx/foundation';
import { openDeviceForWriting } from '@nyx/foundation/files';
import type { WatchdogDevice, WatchdogHost, WatchdogSettings } from '@nyx/membership';
import { errorText } from './availability.ts';
import { type CLibrary, cLibrary } from './c-library.ts';
import { WatchdogKeeper } from './watchdog-keeper.ts';

const WDIOC_GETSUPPORT = 0x80285700;
const WDIOC_SETTIMEOUT = 0xc0045706;
const WDIOC_GETTIMEOUT = 0x80045707;
const WDIOC_SETPRETIMEOUT = 0xc0045708;
const WDIOC_GETPRETIMEOUT = 0x80045709;
const WDIOC_SETOPTIONS = 0x80045704;
const WDIOS_DISABLECARD = 1;
const WDIOS_ENABLECARD = 2;
const SUPPORT_BYTES = 40;
const IDENTITY_OFFSET = 8;
const OPTION_MAGIC_CLOSE = 0x0100;
/** The identity of `ipmi_watchdog`. It implements magic close, but reports no options and has no entry in /sys/class. */
const IPMI_DRIVER = 'IPMI';
const IPMI_ACTION_FILE = '/sys/module/ipmi_watchdog/parameters/action';
const IPMI_FENCING_ACTIONS = ['reset', 'power_cycle', 'power_off'];
const SECOND_MS = 1000;
const MODPROBE_TIMEOUT_MS = 5000;
/** The device is busy until the keeper that a disarm has just killed has exited. */
const KEEPER_EXIT_MS = 20;
/** The kernel gives its first PID namespace this fixed number. */
const HOST_PID_NAMESPACE = 'pid:[4026531836]';

type Driver = ReturnType<WatchdogDevice['open']>;

const isContained = (): boolean => readlinkSync('/proc/self/ns/pid') !== HOST_PID_NAMESPACE;

/** The lab's model (`tools/lab/controller/model-watchdog.ts`) is a FIFO. Outside a lab node, a FIFO is rejected like any file. */
const isLabModel = (path: string): boolean =>
  statSync(path).isFIFO() && isContained() && existsSync('/run/nyx-lab/power/socket');

/** Gives access to this host's watchdogs. `isService` is true if systemd has started this process. Never rejects. */
export async function openWatchdogHost(runDirectory: string, isService: boolean): Promise<WatchdogHost> {
  const library = await cLibrary().catch(() => null);
  return {
    withDeadline: library && killTimer(library),
    device: (settings) => new KernelWatchdog(settings, library, runDirectory),
    async prepare(path) {
      // A container or a test shares the kernel of a machine that it must not reset.
      const ownsKernel = isService && process.ppid === 1 && !isContained();
      if (path === '/dev/watchdog' && !existsSync(path) && ownsKernel) await loadSoftdog();
      if (!existsSync(path)) throw new Error(t`${path} does not exist`);
      if (!isLabModel(path) && sysfsAttribute(path, 'nowayout') === '1')
        throw new Error(t`${path} could never be disarmed; load its driver with nowayout=0`);
      await delay(KEEPER_EXIT_MS);
    },
  };
}

async function loadSoftdog(): Promise<void> {
  try {
    await promisify(execFile)('modprobe', ['softdog', 'nowayout=0', 'soft_noboot=0'], { timeout: MODPROBE_TIMEOUT_MS });
  } catch (cause) {
    throw new Error(t`this host has no watchdog, and softdog cannot be loaded (${errorText(cause).trim()})`, { cause });
  }
}

class KernelWatchdog implements WatchdogDevice {
  readonly path: string;
  readonly #seconds: number;
  readonly #library: CLibrary | null;
  readonly #keeper: WatchdogKeeper | null;
  #fd: number | null = null;
  #isInBmc = false;
  #hasWriteFailed = false;

  constructor({ device, timeoutMs }: WatchdogSettings, library: CLibrary | null, runDirectory: string) {
    this.path = device;
    this.#seconds = Math.ceil(timeoutMs / SECOND_MS);
    this.#library = library;
    this.#keeper = library && new WatchdogKeeper(library, device, runDirectory);
  }

  open(mayFeed: () => boolean, liftDeadline?: () => void): Driver {
    const { path } = this;
    const isModel = isLabModel(path);
    // A regular file at this path (left by a stray shell redirection, for example) would never reset the host.
    if (!isModel && !statSync(path).isCharacterDevice()) throw new Error(t`${path} is not a character device`);
    const inherited = this.#fd ?? this.#keeper?.take() ?? null;
    this.#fd = inherited ?? openDeviceForWriting(path);
    if (isModel) {
      this.#write(`${this.#seconds}\n`);
      return { timeoutMs: this.#seconds * SECOND_MS, driver: 'Nyx lab model' };
    }
    try {
      const driver = this.#identify(this.#fd);
      this.#isInBmc = driver === IPMI_DRIVER;
      if (this.#isInBmc) liftDeadline?.();
      // The previous process may have died halfway through disarming.
      if (inherited !== null) this.#ioctl(WDIOC_SETOPTIONS, WDIOS_ENABLECARD);
      return { driver, timeoutMs: this.#settleTimeout(mayFeed), isInBmc: this.#isInBmc };
    } catch (error) {
      if (inherited === null) this.disarm();
      throw error;
    }
  }

  feed(): void {
    // A failed write may have included the settings. The BMC would then restart a timer that has no action.
    if (this.#isInBmc && this.#hasWriteFailed)
      this.#ioctl(WDIOC_SETTIMEOUT, this.#ioctl(WDIOC_GETTIMEOUT, 0) ?? this.#seconds);
    this.#hasWriteFailed = true;
    this.#write('.');
    this.#hasWriteFailed = false;
  }

  keepOpen(): boolean {
    return this.#fd !== null && this.#keeper?.keep(this.#fd) === true;
  }

  disarm(): void {
    if (this.#fd === null) return;
    if (this.#ioctl(WDIOC_SETOPTIONS, WDIOS_DISABLECARD) === null && this.#library?.lastError() === 'EBUSY')
      throw new Error(t`the driver of ${this.path} was loaded with nowayout`);
    this.#write('V');
    this.#keeper?.release();
    closeSync(this.#fd);
    this.#fd = null;
  }

  #write(text: string): void {
    if (this.#fd !== null) writeSync(this.#fd, text);
  }

  /** Passes an integer to the driver. Returns the integer that the driver leaves, or `null` if the call fails. */
  #ioctl(request: number, value: number): number | null {
    const bytes = Buffer.from(Uint32Array.of(value).buffer);
    return this.#fd !== null && this.#library?.ioctl(this.#fd, request, bytes) === 0 ? bytes.readUInt32LE() : null;
  }

  /** Returns the driver's name. Throws if the driver is unsuitable. */
  #identify(fd: number): string {
    const support = Buffer.alloc(SUPPORT_BYTES);
    if (this.#library?.ioctl(fd, WDIOC_GETSUPPORT, support) !== 0)
      return sysfsAttribute(this.path, 'identity') ?? 'unknown';
    const identity = support.toString('latin1', IDENTITY_OFFSET).split('\0')[0] ?? '';
    if (identity === IPMI_DRIVER) checkIpmiAction(this.path);
    else if ((support.readUInt32LE() & OPTION_MAGIC_CLOSE) === 0) {
      throw new Error(
        t`the driver of ${this.path} stops the watchdog whenever the device is closed, so the host would not be reset if nyxd crashes`,
      );
    }
    return identity;
  }

  /** How many seconds before the timeout the driver acts, usually with a kernel panic. `hpwdt` has 9 by default. */
  #pretimeoutSeconds(): number {
    return this.#ioctl(WDIOC_GETPRETIMEOUT, 0) ?? Number(sysfsAttribute(this.path, 'pretimeout'));
  }

  /**
   * Clears the pretimeout and sets the timeout. Each can feed the device, and so needs its own permission. A pretimeout
   * that remains is added to the timeout, so that a healthy host keeps the configured time. Returns the timeout that the
   * driver uses.
   */
  #settleTimeout(mayFeed: () => boolean): number {
    if (this.#pretimeoutSeconds() > 0 && mayFeed()) this.#ioctl(WDIOC_SETPRETIMEOUT, 0);
    const wanted = this.#seconds + this.#pretimeoutSeconds();
    const maySet = mayFeed();
    // A driver with a fixed timeout rejects this call. The timeout can still be read.
    if (maySet) this.#ioctl(WDIOC_SETTIMEOUT, wanted);
    const seconds = this.#ioctl(WDIOC_GETTIMEOUT, 0) ?? Number(sysfsAttribute(this.path, 'timeout'));
    if (!(seconds > 0)) throw new Error(t`${this.path} does not report its timeout`);
    const pretimeout = this.#pretimeoutSeconds();
    if (maySet && pretimeout > 0 && seconds - pretimeout < this.#seconds) {
      throw new Error(
        t`${this.path} has a pretimeout of ${pretimeout} s that cannot be cleared and could stop a healthy host; load its driver without a pretimeout`,
      );
    }
    return seconds * SECOND_MS;
  }
}

/** Throws unless the BMC stops the host when its timer expires. */
function checkIpmiAction(path: string): void {
  const action = textOf(IPMI_ACTION_FILE) ?? 'unknown';
  if (IPMI_FENCING_ACTIONS.includes(action)) return;
  throw new Error(
    t`${path} would not reset the host, because its action is ${action}; load ipmi_watchdog with action=reset`,
  );
}

function textOf(file: string): string | null {
  try {
    return readFileSync(file, 'utf8').trim();
  } catch {
    return null;
  }
}

function sysfsAttribute(path: string, attribute: string): string | null {
  try {
    const name = basename(realpathSync(path));
    return textOf(`/sys/class/watchdog/${name === 'watchdog' ? 'watchdog0' : name}/${attribute}`);
  } catch {
    return null;
  }
}

const CLOCK_MONOTONIC = 1;
const TIMER_ABSTIME = 1;
const SIGKILL = 9;
const SECOND_NS = 1_000_000_000n;

/**
 * Implements `withDeadline` with a kernel timer that kills this process. Unlike a clock check, the timer also works
 * while the process is stalled. Returns `null` if the kernel refuses it.
 */
function killTimer(library: CLibrary): WatchdogHost['withDeadline'] {
  // `struct sigevent` has 64 bytes. The signal follows an 8-byte value, and SIGEV_SIGNAL is 0.
  const event = new Int32Array(16).fill(SIGKILL, 2, 3);
  const timer = new BigInt64Array(1);
  if (library.timer_create(CLOCK_MONOTONIC, event, timer) !== 0) return null;
  const set = (atNs: bigint): void => {
    const setting = BigInt64Array.of(0n, 0n, atNs / SECOND_NS, atNs % SECOND_NS);
    if (library.timer_settime(timer[0] ?? 0n, TIMER_ABSTIME, setting, null) !== 0)
      throw new Error(`cannot set a kernel timer (${library.lastError()})`);
  };
  return (leftMs, action) => {
    // The clock is read before `leftMs`, so a stall between the two makes the deadline earlier, never later.
    const atNs = process.hrtime.bigint() + BigInt(Math.floor(leftMs() * 1e6));
    set(atNs);
    try {
      // A timer that is set in the past fires only with the next interrupt.
      if (process.hrtime.bigint() >= atNs) process.kill(process.pid, 'SIGKILL');
      return action(() => set(0n));
    } finally {
      set(0n);
    }
  };
}
