/**
 * Does what `ocf:heartbeat:Filesystem` does for file systems that need nothing but `mount`, by that agent's parameters and exit codes. Like the
 * script it goes by whether something is mounted at the directory, whoever has mounted it.
 */
import { readFileSync, type Stats } from 'node:fs';
import { mkdir, stat } from 'node:fs/promises';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { mountPointOf, mountPoints } from '../io/mount-table.ts';
import { type BuiltinAgent, type BuiltinAnswer, type BuiltinCall, becomes, ocfAnswer } from './builtin-agent.ts';
import { usersOf } from './mount-users.ts';

const SUCCESS = ocfAnswer(OCF_EXIT.success);
/** With `fast_stop`, how long users of the file system may take to end before they are killed. */
const FAST_STOP_MS = 6000;
const RETRY_MS = 200;

const isOff = (value: string | undefined): boolean => /^(?:false|no|0|off)$/i.test(value ?? '');
const isOn = (value: string | undefined): boolean => /^(?:true|yes|1|on)$/i.test(value ?? '');

const kindOf = (path: string): Promise<Stats | null> => stat(path).catch(() => null);

const isKnownToKernel = (fileSystem: string): boolean =>
  readFileSync('/proc/filesystems', 'latin1').split(/\s+/).includes(fileSystem);

const withoutSlash = ({ parameters: { directory = '' } }: BuiltinCall): string => directory.replace(/(?<=.)\/+$/, '');

/** Where something is mounted at the directory and below it, the last first; nothing where there is none at the directory itself. */
async function mountedAt(directory: string): Promise<readonly string[]> {
  const place = await mountPointOf(directory);
  const all = mountPoints();
  return all.includes(place) ? all.filter((each) => `${each}/`.startsWith(`${place}/`)).toReversed() : [];
}

async function start(call: BuiltinCall): Promise<BuiltinAnswer> {
  const { parameters, programs } = call;
  const { device = '', fstype = '', options = '' } = parameters;
  const directory = withoutSlash(call);
  if ((await mountedAt(directory)).length > 0) return SUCCESS;
  const isOnDevice = fstype !== 'none' && fstype !== 'tmpfs';
  if (isOnDevice && !(await kindOf(device))?.isBlockDevice()) {
    return ocfAnswer(OCF_EXIT.notInstalled, `there is no block device ${device}`);
  }
  await mkdir(directory, { recursive: true }).catch(() => {});
  if (!(await kindOf(directory))?.isDirectory()) {
    return ocfAnswer(OCF_EXIT.notInstalled, `${directory} is no directory and cannot be made`);
  }
  // On a shared disk another host may have written since this one has last read.
  if (isOnDevice) await programs.run('blockdev', '--flushbufs', device);
  const type = fstype === 'none' ? [] : ['-t', fstype];
  const { exitCode, complaint } = await programs.run(
    ...(['mount', ...type, ...(options === '' ? [] : ['-o', options]), device, directory] as const),
  );
  if (exitCode === 0) return SUCCESS;
  const isUnknown = fstype !== 'none' && !isKnownToKernel(fstype);
  return ocfAnswer(isUnknown ? OCF_EXIT.notInstalled : OCF_EXIT.genericError, complaint);
}

/** Signals those who use the file system, and says how many there are. */
async function endUsers(mountPoint: string, signal: 'SIGTERM' | 'SIGKILL'): Promise<number> {
  const users = await usersOf(mountPoint);
  for (const pid of users) {
    try {
      process.kill(pid, signal);
    } catch {
      // It has just ended.
    }
  }
  return users.length;
}

async function stop(call: BuiltinCall): Promise<BuiltinAnswer> {
  const { parameters, programs, signal, timeoutMs } = call;
  const directory = withoutSlash(call);
  const isUserSpared = isOff(parameters.force_unmount);
  const politeMs = isOn(parameters.fast_stop) ? Math.min(FAST_STOP_MS, timeoutMs / 2) : timeoutMs / 2;
  const startedMs = performance.now();
  for (let ended = 0; ; ) {
    const [last] = await mountedAt(directory);
    if (last === undefined)
      return ocfAnswer(OCF_EXIT.success, ended === 0 ? '' : `${ended} processes that used it were ended`);
    const { exitCode, complaint } = await programs.run('umount', last);
    if (exitCode === 0) continue;
    const elapsedMs = performance.now() - startedMs;
    if (elapsedMs > 0.8 * timeoutMs) return ocfAnswer(OCF_EXIT.genericError, complaint);
    if (!isUserSpared) ended = Math.max(ended, await endUsers(last, elapsedMs < politeMs ? 'SIGTERM' : 'SIGKILL'));
    await becomes(() => false, RETRY_MS, signal);
  }
}

export const filesystemAgent: BuiltinAgent = {
  async run(call) {
    if (call.action === 'start') return start(call);
    if (call.action === 'stop') return stop(call);
    return (await mountedAt(withoutSlash(call))).length > 0 ? SUCCESS : ocfAnswer(OCF_EXIT.notRunning);
  },
};
