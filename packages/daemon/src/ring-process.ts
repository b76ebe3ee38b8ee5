/** Main function of the ring process: starts the ring and the manager, notifies systemd, and handles shutdown. */
import { type LocalSettings, pauseAllowanceMs } from '@nyx/config';
import { type Log, within } from '@nyx/foundation';
import { type RingOptions, type SupervisionReport, startRing, type WatchdogHost } from '@nyx/membership';
import type { DaemonOptions } from './command-line.ts';
import { awaitShutdown } from './graceful-shutdown.ts';
import { keepMappedFilesLocked } from './kernel/memory-lock.ts';
import { openServiceNotification } from './kernel/service-notification.ts';
import { openSocketOptions } from './kernel/socket-options.ts';
import { openWatchdogHost } from './kernel/watchdog-device.ts';
import { effectiveTiming, ringStateIn } from './local-configuration.ts';
import { Operator } from './operator/operator.ts';
import { type LocalFiles, ringNodes } from './operator/reload.ts';
import { BlackBox } from './report/black-box.ts';
import { serveReports } from './report/collector-starter.ts';
import { followPriority } from './ring-priority.ts';
import { ServiceNotices } from './service-notices.ts';
import { MANAGER_SUPERVISION_NAME, type ManagerChild, superviseManager } from './supervision/manager-child.ts';
import { findStarter } from './supervision/program-starter.ts';

export interface RingProcessOptions {
  readonly options: DaemonOptions;
  readonly settings: LocalSettings;
  /** The cluster keys. The first is used for encryption. */
  readonly keys: readonly Uint8Array[];
  /** Rereads this node's configuration and key files. Throws a `NyxError` that lists every error in them. */
  readonly read: () => Promise<LocalFiles>;
  /** The command-line arguments, which are passed on to the manager. */
  readonly commandLine: readonly string[];
  readonly log: Log;
}

const LOCK_INTERVAL_MS = 10_000;
/** On a slow disk the lock completes in the background, because the peers wait only briefly for a restarted ring. */
const LOCK_WAIT_MS = 250;

/** Time that the manager has, after the node has left the ring, to reply to the client that requested the shutdown. */
const MANAGER_EXIT_GRACE_MS = 2000;

/**
 * The interval between full garbage collections. An idle ring fills a block of Node.js's buffer pool so slowly that the
 * block reaches the old generation, which V8 by itself collects only after about 64 MiB of them. The launcher exposes `gc`.
 */
const FULL_COLLECTION_INTERVAL_MS = 180_000;

/** systemd restarts `nyxd` only after `closed`, which no operator has requested. */
const EXIT_STATUS = { left: 0, closed: 1, unclean: 3 } as const;

/** Runs the ring until this node leaves, is terminated, or fails. Resolves to the exit status. */
export async function runRing(parts: RingProcessOptions): Promise<number> {
  const { log, commandLine } = parts;
  const service = await openServiceNotification(process.env);
  const socketOptions = await openSocketOptions();
  if (!socketOptions.isAvailable) log.log('warn', socketOptions.reason);
  await within(keepMappedFilesLocked(log, LOCK_INTERVAL_MS), LOCK_WAIT_MS);
  const realtime = await followPriority(parts.options.stateDirectory, parts, log);
  let manager: ManagerChild | null = null;
  const onSupervision = (event: SupervisionReport): void => {
    if (event.type !== 'missed' || event.name !== MANAGER_SUPERVISION_NAME || manager === null) return;
    manager.unresponsive(event.reason);
    // On a hung disk, the killed manager cannot exit. It would stay a member, or even the DC, and block every recovery.
    ring.disconnectSupervised(MANAGER_SUPERVISION_NAME);
  };
  const operator = new Operator({ files: parts, read: parts.read, log });
  const blackBox = new BlackBox(parts.options.stateDirectory);
  process.on('exit', () => blackBox.flushAtExit());
  const ring = await startRing({
    ...ringOptions(parts, await openWatchdogHost(parts.options.runDirectory, service.isAvailable)),
    ...(socketOptions.isAvailable && { socketOptions: socketOptions.port }),
    get realtime() {
      return realtime();
    },
    operator: operator.actions,
    manager: () =>
      manager?.view ?? { state: 'restarting', restarts: 0, reason: 'the manager has not been started yet' },
    onSupervision,
    findStarter: (processId) => findStarter(processId, parts.options.configurationFile, log),
    onStep: (step) => blackBox.record(step),
  });
  log.log('info', 'the ring is up', { socket: ring.socketPath, realtime: realtime().reason });
  operator.attach(ring);
  const reports = new AbortController();
  serveReports(ring.socketPath, commandLine, reports.signal, log).catch((error: unknown) =>
    log.log('warn', 'this node cannot answer nyxctl report', { reason: String(error) }),
  );
  manager = superviseManager(commandLine, log);
  const notices = new ServiceNotices(service.isAvailable ? service.port : null, ring);
  notices.start(pauseAllowanceMs(parts.settings.timing));
  setInterval(() => globalThis.gc?.(), FULL_COLLECTION_INTERVAL_MS).unref();
  const how = await awaitShutdown({ ring, manager, notices, signals: process, log });
  await manager.end(how === 'left' ? MANAGER_EXIT_GRACE_MS : 0);
  notices.close();
  operator.close();
  reports.abort();
  log.log(
    'info',
    how === 'left' ? 'this node has left the cluster' : "this node's ring process stopped without a graceful shutdown",
  );
  return EXIT_STATUS[how];
}

function ringOptions(
  { options, settings, keys, log }: RingProcessOptions,
  watchdogHost: WatchdogHost,
): Omit<RingOptions, 'manager' | 'onSupervision' | 'realtime'> {
  return {
    cluster: settings.cluster,
    self: settings.self,
    ...ringNodes(settings),
    port: settings.ports.ring,
    keys,
    timing: effectiveTiming(settings),
    linkPolicy: settings.linkPolicy,
    multicast: settings.multicast,
    watchdogHost,
    ...(settings.watchdog && {
      watchdog: watchdogHost.device(settings.watchdog),
      selfFencing: settings.watchdog.selfFencing,
    }),
    stateDirectory: ringStateIn(options.stateDirectory),
    runDirectory: options.runDirectory,
    log,
  };
}
