/**
 * Decides what a request to the local API does while nyxd is not ready: it waits for a daemon that is starting, and
 * otherwise fails with the remedy that fits this host.
 */
import { execFile } from 'node:child_process';
import { statSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import type { ApiClient } from '@nyx/api/client';
import { marked, NyxError } from '@nyx/foundation';
import type { RingStatus } from '@nyx/membership/client';
import type { Terminal } from '../terminal/terminal.ts';
import { CONFIGURATION_FILE } from './configuration-file.ts';
import { isFirstStart } from './ring-fallback.ts';
import { askRing } from './ring-socket.ts';

const WAIT_MS = 30_000;
const RETRY_MS = 250;
const SYSTEMD_LIMIT_MS = 5000;

/** True if nothing listens on the socket. The request was not sent, so it is safe to repeat. */
const isAbsent = ({ code, data }: NyxError): boolean =>
  code === 'NYX_API_UNREACHABLE' && (data.errno === 'ENOENT' || data.errno === 'ECONNREFUSED');

/** A file that this user may not look at counts as present. */
function mayExist(path: string): boolean {
  try {
    return statSync(path, { throwIfNoEntry: false }) !== undefined;
  } catch {
    return true;
  }
}

const isWithoutCluster = (): boolean => ![CONFIGURATION_FILE, '/var/lib/nyx/manager'].some(mayExist);

const withRemedy = ({ code, message, data, cause }: NyxError, remedy: string): NyxError =>
  new NyxError(code, message, { data, cause, remedy });

/** Returns the error to report. Only a host without any files of a node is told to create or join a cluster. */
export const explained = (error: NyxError): NyxError =>
  isAbsent(error) && isWithoutCluster()
    ? withRemedy(
        error,
        marked`This host is not in a cluster. Create one with \`nyxctl setup\`, or join one with \`nyxctl join ADDRESS\`.`,
      )
    : error;

/** True if systemd is starting nyxd, or has queued its start, as it does at boot until the network is online. */
const isUnitStarting = (): Promise<boolean> =>
  new Promise((resolve) => {
    const query = ['show', '--property=ActiveState,Job', 'nyxd.service'];
    execFile('systemctl', query, { timeout: SYSTEMD_LIMIT_MS }, (_error, shown) => {
      const isQueued = /^Job=\d/m.test(shown) && /^ActiveState=(inactive|failed)$/m.test(shown);
      resolve(isQueued || /^ActiveState=activating$/m.test(shown));
    });
  });

/** A node that lacks its peers may wait for hours, and the operator then needs `recover` to answer at once. */
const canCatchUp = ({ membership: { quorum, configuration, absent } }: RingStatus): boolean =>
  quorum.quorate && (configuration.members.length > 1 || absent.length === 0);

/**
 * Returns the handler for the failed requests of one command. It resolves when the request should be repeated, which it
 * does for at most 30 s in total, and otherwise rejects with the error to report. `prompt` is a client that never waits.
 */
export function waitForStart(prompt: ApiClient, terminal: Terminal): (error: NyxError) => Promise<void> {
  let deadlineMs: number | null = null;
  let wasJoining = true;

  async function isStarting(error: NyxError): Promise<boolean> {
    if (isAbsent(error) ? isWithoutCluster() : error.code !== 'NYX_CLUSTER_NOT_READY') return false;
    // systemd is asked first, because the unit becomes active only after the ring has opened its socket.
    if (isAbsent(error) && (await isUnitStarting())) return true;
    const ring = await askRing(null).catch(() => null);
    if (ring === null || !isFirstStart(ring)) return false;
    if (isAbsent(error)) return true;
    // The node may have finished joining since the refusal, so the request gets one more attempt after that.
    const mayPass = wasJoining && canCatchUp(ring);
    wasJoining = mayPass && (await prompt.status()).manager.state === 'joining';
    return mayPass;
  }

  return async (error) => {
    if (!(await isStarting(error))) throw explained(error);
    if (deadlineMs === null && terminal.isNoteInteractive) terminal.note('Waiting for nyxd, which is starting.');
    deadlineMs ??= performance.now() + WAIT_MS;
    if (performance.now() > deadlineMs)
      throw withRemedy(error, marked`nyxd is still starting. Try again, or read its log: [[journalctl -u nyxd -n 20]]`);
    await delay(RETRY_MS);
  };
}
