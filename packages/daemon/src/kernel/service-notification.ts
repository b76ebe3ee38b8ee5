/**
 * Sends readiness, watchdog and shutdown notifications to systemd.
 *
 * Follows sd_notify(3): datagrams of `NAME=value` lines go to the Unix socket in NOTIFY_SOCKET (a path or an abstract
 * name). Sending never blocks, so an unresponsive systemd cannot stall the ring. A lost keep-alive is made up for by
 * the next one.
 */
import { closeSync } from 'node:fs';
import { type Availability, available, errorText, unavailable } from './availability.ts';
import { type CLibrary, cLibrary } from './c-library.ts';

const AF_UNIX = 1;
const SOCK_DGRAM_CLOSED_ON_EXEC = 2 | 0o2000000;
const MSG_DONTWAIT_NOSIGNAL = 0x40 | 0x4000;
/** Maximum length of a Unix socket name, in bytes. */
const NAME_BYTES_MAX = 107;

/** Notifications to systemd. Each method returns true if the datagram was sent. */
export interface ServiceNotification {
  /** Reports that startup is complete, so dependent units can start. */
  ready(status: string): boolean;
  /** Reports that graceful shutdown has begun. */
  stopping(status: string): boolean;
  /** Sets the status line shown by `systemctl status`. */
  status(text: string): boolean;
  /** Sends a watchdog keep-alive. Call it at least twice per {@link watchdogIntervalMs}. */
  alive(): boolean;
  /** Sends a keep-alive that also replaces the unit's `WatchdogSec`, until this process ends. */
  aliveFor(timeoutMs: number): boolean;
  /** How long systemd waits for {@link alive} before it kills the process, or `null` if its watchdog is disabled. */
  readonly watchdogIntervalMs: number | null;
  close(): void;
}

/** Encodes a socket name as `struct sockaddr_un`. Returns null if the name is too long. */
function unixAddress(name: string): Uint8Array | null {
  const isAbstract = name.startsWith('@');
  const bytes = Buffer.from(isAbstract ? `\0${name.slice(1)}` : `${name}\0`, 'utf8');
  if (bytes.length > NAME_BYTES_MAX + 1) return null;
  const family = Buffer.alloc(2);
  // The family is in host byte order, which is little-endian on every platform that Nyx supports.
  family.writeUInt16LE(AF_UNIX);
  return Buffer.concat([family, bytes]);
}

function watchdogIntervalMs(environment: NodeJS.ProcessEnv): number | null {
  const { WATCHDOG_USEC, WATCHDOG_PID } = environment;
  const isForOther = WATCHDOG_PID !== undefined && WATCHDOG_PID !== '' && Number(WATCHDOG_PID) !== process.pid;
  const microseconds = Number(WATCHDOG_USEC);
  return isForOther || !Number.isSafeInteger(microseconds) || microseconds <= 0 ? null : microseconds / 1000;
}

const oneLine = (text: string): string => text.replaceAll(/[\r\n\0]+/g, ' ');

class DatagramNotification implements ServiceNotification {
  readonly watchdogIntervalMs: number | null;
  readonly #library: CLibrary;
  readonly #fd: number;
  readonly #address: Uint8Array;

  constructor(library: CLibrary, fd: number, address: Uint8Array, intervalMs: number | null) {
    this.#library = library;
    this.#fd = fd;
    this.#address = address;
    this.watchdogIntervalMs = intervalMs;
  }

  ready(status: string): boolean {
    return this.#send(`READY=1\nMAINPID=${process.pid}\nSTATUS=${oneLine(status)}`);
  }

  stopping(status: string): boolean {
    return this.#send(`STOPPING=1\nSTATUS=${oneLine(status)}`);
  }

  status(text: string): boolean {
    return this.#send(`STATUS=${oneLine(text)}`);
  }

  alive(): boolean {
    return this.#send('WATCHDOG=1');
  }

  aliveFor(timeoutMs: number): boolean {
    return this.#send(`WATCHDOG_USEC=${Math.round(timeoutMs * 1000)}\nWATCHDOG=1`);
  }

  close(): void {
    closeSync(this.#fd);
  }

  #send(text: string): boolean {
    const bytes = Buffer.from(text, 'utf8');
    const address = this.#address;
    const sent = this.#library.sendto(this.#fd, bytes, bytes.length, MSG_DONTWAIT_NOSIGNAL, address, address.length);
    return Number(sent) === bytes.length;
  }
}

/**
 * Opens the systemd notification socket named in `environment`. Removes the related variables from `environment`, so
 * that child processes cannot send notifications for this process. Never rejects.
 */
export async function openServiceNotification(
  environment: NodeJS.ProcessEnv,
): Promise<Availability<ServiceNotification>> {
  const name = environment.NOTIFY_SOCKET;
  const intervalMs = watchdogIntervalMs(environment);
  for (const variable of ['NOTIFY_SOCKET', 'WATCHDOG_USEC', 'WATCHDOG_PID']) delete environment[variable];
  if (!name) return unavailable('the process is not running as a systemd service, so no notifications are sent');
  const consequence = 'systemd will not receive readiness or watchdog notifications';
  const address = name.startsWith('/') || name.startsWith('@') ? unixAddress(name) : null;
  if (!address) return unavailable(`NOTIFY_SOCKET is not a Unix socket address (${name}); ${consequence}`);
  try {
    const library = await cLibrary();
    const fd = library.socket(AF_UNIX, SOCK_DGRAM_CLOSED_ON_EXEC, 0);
    return fd < 0
      ? unavailable(`cannot open a Unix socket (${library.lastError()}); ${consequence}`)
      : available(new DatagramNotification(library, fd, address, intervalMs));
  } catch (error) {
    return unavailable(`cannot load the C library (${errorText(error)}); ${consequence}`);
  }
}
