/** Reads DRBD's files, and judges whether the handlers of the cluster's volumes work without Pacemaker (decision 0129). */
import { readFile, stat } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { type ClusterConfiguration, PACEMAKER_DRBD_HANDLERS, replicatedDisks } from '@nyx/config';
import type { HostState } from '@nyx/contract';
import type { RunningManager } from '@nyx/crm';
import { allDrbdPaths } from '@nyx/doctor';
import type { Log } from '@nyx/foundation';
import type { DrbdWatch } from '../disk/drbd-watch.ts';
import { unsupportedDrbd, unsupportedDrbdProblem } from '../disk/unsupported-drbd.ts';
import { type DrbdFiles, NYX_HANDLER, otherHandlersOf } from './drbd-edits.ts';

const CHECK_EVERY_MS = 15_000;
const SCRIPT_BYTES_MAX = 256 * 1024;
const PATHS_MAX = 64;
const ABSOLUTE_PATH = /(?<![\w./})])\/[\w./+-]+/g;
const STOCK_HANDLER = new RegExp(PACEMAKER_DRBD_HANDLERS.join('|').replaceAll('.', '\\.'));
/** Nyx's programs of the same names are not on a handler's search path. */
const PACEMAKER_PROGRAM =
  /(?<![\w.-]|\/run\/nyx\/programs\/)((cibadmin|crmadmin|crm_(attribute|master|mon|node|resource)|stonith_admin)(?![\w./-])|(pcs|crm)(?=\s))/;

export async function readDrbdFiles(configuration: ClusterConfiguration): Promise<DrbdFiles> {
  const files = new Map<string, string>();
  for (const path of await allDrbdPaths(configuration)) files.set(path, await readFile(path, 'utf8').catch(() => ''));
  return files;
}

/** Returns the text without comments, or an empty string if the file is no executable script. */
async function readScript(path: string): Promise<string> {
  const file = await stat(path).catch(() => null);
  if (!file?.isFile() || (file.mode & 0o111) === 0 || file.size > SCRIPT_BYTES_MAX) return '';
  const text = await readFile(path, 'utf8').catch(() => '');
  return text.includes('\0') ? '' : text.replaceAll(/(^|\s)#.*/g, '$1');
}

/** Returns the text of the scripts that the command names by their absolute paths, and of those that they name. */
async function scriptsOf(command: string): Promise<string> {
  const paths = new Set(command.match(ABSOLUTE_PATH));
  const texts = [];
  // Iterating a set also visits the paths that are added meanwhile.
  for (const path of paths) {
    const text = path.startsWith('/run/nyx/') ? '' : await readScript(path);
    texts.push(text);
    for (const next of text.match(ABSOLUTE_PATH) ?? []) if (paths.size < PATHS_MAX) paths.add(next);
  }
  return texts.join('\n');
}

/** Returns the handlers that need Pacemaker, and those that Nyx cannot judge. It runs none of them. */
export async function doubtfulHandlers(files: DrbdFiles, volumes: readonly string[]): Promise<HostState['handlers']> {
  const found = [];
  for (const volume of volumes) {
    for (const { path, kind, command } of otherHandlersOf(files, volume)) {
      const scripts = await scriptsOf(command);
      // A script that also knows Nyx's handler may choose between the two.
      const text = scripts.includes(NYX_HANDLER) ? command : `${command}\n${scripts}`;
      const program = PACEMAKER_PROGRAM.exec(text)?.[0];
      const isFencing = kind === 'fence-peer';
      // Another kind of handler may call such a program only to write a report.
      const needs = STOCK_HANDLER.exec(text)?.[0] ?? (isFencing ? program : undefined);
      if (needs || program || isFencing) found.push({ volume, path, kind, needs: needs ?? null });
    }
  }
  return found;
}

/** Returns what is wrong with the DRBD resources of the configuration. `state` is the output of `drbdsetup events2 --now`. */
async function examine(configuration: ClusterConfiguration, state: string) {
  const volumes = replicatedDisks(configuration).map(({ name }) => name);
  const files = volumes.length === 0 ? new Map() : await readDrbdFiles(configuration);
  const handlers = configuration.observing ? [] : await doubtfulHandlers(files, volumes);
  return {
    handlers: handlers.flatMap(({ volume, path, needs }) => (needs === null ? [] : { volume, path })),
    unsupported: unsupportedDrbd(files, state, volumes),
  };
}

/**
 * Keeps the manager informed of Pacemaker's handlers and of unsupported features, which configuration management can
 * restore at any time. Never ends.
 */
export async function watchDrbdFiles(
  manager: Pick<RunningManager, 'configuration' | 'notePacemakerHandlers' | 'reportProblems'>,
  disks: Pick<DrbdWatch, 'lastState'>,
  log: Log,
): Promise<void> {
  let reported = '';
  for (;;) {
    try {
      const configuration = manager.configuration();
      const found = configuration && (await examine(configuration, disks.lastState));
      if (found && JSON.stringify(found) !== reported) {
        manager.notePacemakerHandlers(found.handlers);
        manager.reportProblems('drbd', found.unsupported.map(unsupportedDrbdProblem));
      }
      reported = JSON.stringify(found);
    } catch (error) {
      log.log('warn', "could not check DRBD's files", { reason: String(error) });
    }
    await delay(CHECK_EVERY_MS, undefined, { ref: false });
  }
}
