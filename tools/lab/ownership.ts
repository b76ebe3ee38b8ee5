/**
 * Ties a lab to one run of a script. The lab shuts down however the script exits, and leftovers of an earlier run are
 * removed first.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { NyxError } from '@nyx/foundation';
import { ancestors, commandLineOf, isRunning, signalProcess } from './controller/processes.ts';
import { waitFor } from './deadline.ts';
import { Lab } from './lab-client.ts';
import { LabDirectory } from './lab-directory.ts';

const PREDECESSOR_DEADLINE_MS = 10_000;
const LOOK_AT_PARENTS_EVERY_MS = 250;
/** 128 plus the number of SIGINT, the shell convention for an interrupted command. */
const EXIT_INTERRUPTED = 130;

/**
 * Removes the lab of an earlier run from the directory, first terminating its script if that is still running. Rejects
 * with NYX_LAB_ALREADY_UP if the lab was started with `lab up`, because a user may still need it.
 */
export async function clearPredecessor(directory: LabDirectory): Promise<void> {
  const lab = new Lab(directory);
  const record = directory.readRecord();
  if (record?.owner) {
    if (signalProcess(record.owner, 'SIGTERM')) {
      process.stderr.write('Stopping an earlier run that is still active.\n');
    }
    const { owner } = record;
    await waitFor('the earlier run to exit', PREDECESSOR_DEADLINE_MS, () => !isRunning(owner) && !lab.isUp()).catch(
      () => signalProcess(owner, 'SIGKILL'),
    );
  } else if (lab.isUp()) {
    throw new NyxError('NYX_LAB_ALREADY_UP', `a lab is already running in ${directory.path}`);
  }
  await lab.down();
}

/**
 * Installs signal handlers that shut down the lab in `directory` before this process exits. Returns a function for a
 * normal shutdown. In both cases `first` runs before the shutdown.
 */
export function cleanUpOnExit(directory: LabDirectory, first: () => void): () => Promise<void> {
  let leaving: Promise<void> | null = null;
  const leave = (): Promise<void> => {
    leaving ??= (async () => {
      first();
      await new Lab(directory).down();
    })();
    return leaving;
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => {
      const end = () => process.exit(EXIT_INTERRUPTED);
      leave().then(end, end);
    });
  }
  process.on('exit', first);
  return leave;
}

/**
 * Runs `act` with a temporary lab directory, so that other running labs are not affected. Shuts that lab down
 * afterward, however this process exits. `purpose` becomes part of the directory name.
 */
export async function withOwnLab<Result>(
  purpose: string,
  act: (directory: LabDirectory) => Promise<Result>,
): Promise<Result> {
  endWithParents();
  const parent = mkdtempSync(join(tmpdir(), `nyx-${purpose}-`));
  const directory = new LabDirectory(join(parent, 'lab'));
  const leave = cleanUpOnExit(directory, () => {});
  process.on('exit', () => rmSync(parent, { recursive: true, force: true }));
  try {
    return await act(directory);
  } finally {
    await leave();
  }
}

/**
 * Sends SIGTERM to this process when the package manager that started it exits. A signal that kills npx or pnpm does
 * not reach the script.
 */
export function endWithParents(): void {
  const isPackageManager = (pid: number) => commandLineOf(pid).some((word) => /(^|\/)(npx|npm|pnpm)[^/]*$/.test(word));
  const parents = ancestors().filter(({ pid }) => isPackageManager(pid));
  if (parents.length === 0) return;
  setInterval(() => {
    if (!parents.every(isRunning)) process.kill(process.pid, 'SIGTERM');
  }, LOOK_AT_PARENTS_EVERY_MS).unref();
}
