/**
 * Driver for a kernel watchdog device, which resets the host unless it is written to in time.
 *
 * Writing any byte feeds the watchdog. Writing `V` before closing disarms it (magic close). The timeout is set and read
 * with ioctl. If libc cannot be loaded, the timeout is read from sysfs and left unchanged.
 *
 * Linux also feeds the watchdog when its timeout is set and when it is closed without `V`. Some drivers feed it on
 * open.
 */
import { closeSync, openSync, readFileSync, statSync, writeSync } from 'node:fs';
import type { WatchdogDevice } from '@nyx/membership';
import { errorText } from './availability.ts';
import { cLibrary } from './c-library.ts';

const WDIOC_GETSUPPORT = 0x80285700;
const WDIOC_SETTIMEOUT = 0xc0045706;
const WDIOC_GETTIMEOUT = 0x80045707;
const SUPPORT_BYTES = 40;
const OPTION_MAGIC_CLOSE = 0x0100;
const SECOND_MS = 1000;

/**
 * Returns the watchdog device at `path`. `open` requests about `timeoutMs` and returns the timeout that the driver
 * actually uses.
 */
export function watchdogDevice(path: string, timeoutMs: number): WatchdogDevice {
  let fd: number | null = null;
  const write = (text: string): void => {
    if (fd !== null) writeSync(fd, text);
  };
  return {
    path,
    async open(mayFeed) {
      // A regular file at this path (left by a stray shell redirection, for example) would never reset the host.
      if (!statSync(path).isCharacterDevice()) throw new Error(`${path} is not a character device`);
      fd = openSync(path, 'w');
      try {
        return { timeoutMs: await settleTimeout(path, fd, timeoutMs, mayFeed) };
      } catch (error) {
        write('V');
        closeSync(fd);
        fd = null;
        throw error;
      }
    },
    feed: () => write('.'),
    disarm() {
      write('V');
      if (fd !== null) closeSync(fd);
      fd = null;
    },
  };
}

/**
 * Sets the watchdog's timeout, which also feeds it and is therefore done only if `mayFeed` returns true. Returns the
 * driver's actual timeout in milliseconds, and throws if the driver does not report it.
 */
async function settleTimeout(path: string, fd: number, wantedMs: number, mayFeed: () => boolean): Promise<number> {
  const library = await cLibrary().catch(() => null);
  if (library === null) return timeoutFromSysfs(path, 'cannot load the C library');
  const seconds = new Uint8Array(4);
  const view = new DataView(seconds.buffer);
  const support = new Uint8Array(SUPPORT_BYTES);
  if (library.ioctl(fd, WDIOC_GETSUPPORT, support) === 0) {
    const options = new DataView(support.buffer).getUint32(0, true);
    if ((options & OPTION_MAGIC_CLOSE) === 0) {
      throw new Error(
        `the driver of ${path} stops the watchdog whenever the device is closed, so the host would not be reset if nyxd crashes`,
      );
    }
  }
  view.setUint32(0, Math.ceil(wantedMs / SECOND_MS), true);
  // A driver with a fixed timeout rejects this call. The timeout can still be read.
  if (mayFeed()) library.ioctl(fd, WDIOC_SETTIMEOUT, seconds);
  if (library.ioctl(fd, WDIOC_GETTIMEOUT, seconds) === 0) return view.getUint32(0, true) * SECOND_MS;
  return timeoutFromSysfs(path, library.lastError());
}

function timeoutFromSysfs(path: string, ioctlError: string): number {
  const name = path.split('/').at(-1) ?? '';
  const file = `/sys/class/watchdog/${name === 'watchdog' ? 'watchdog0' : name}/timeout`;
  try {
    const seconds = Number(readFileSync(file, 'utf8').trim());
    if (seconds > 0) return seconds * SECOND_MS;
  } catch (error) {
    throw new Error(`${path} does not report its timeout (${ioctlError}; ${errorText(error)})`, { cause: error });
  }
  throw new Error(`${path} does not report its timeout (${ioctlError}; ${file} does not contain a number)`);
}
