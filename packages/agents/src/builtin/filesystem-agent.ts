/**
 * Built-in version of `ocf:heartbeat:Filesystem` for file systems that need only `mount`, with the same parameters and
 * exit codes.
 *
 * It handles only the simple case: a single mount that is not busy, with no mount below it and no other mount of its
 * device. `io/mount-verifier.ts` verifies the stop.
 */
import { directoryOf, exclusiveDeviceOf } from '../core/filesystem-parameters.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { canonicalPath, ensureDirectory, fileStatus } from '../host/host-files.ts';
import { readKernelFile } from '../host/kernel-files.ts';
import { isMounted, mountPointOf, mounts } from '../host/mount-table.ts';
import {
  type BuiltinAgent,
  type BuiltinAnswer,
  type BuiltinCall,
  ocfAnswer,
  UnusualHostState,
} from './builtin-agent.ts';

const SUCCESS = ocfAnswer(OCF_EXIT.success);

const isKnownToKernel = (fileSystem: string): boolean =>
  readKernelFile('/proc/filesystems').split(/\s+/).includes(fileSystem);

function requireNothingBelow(mountPoint: string): void {
  const nested = mounts().find((each) => each.mountPoint.startsWith(`${mountPoint}/`));
  if (nested) throw new UnusualHostState(`another file system is mounted at ${nested.mountPoint}, below ${mountPoint}`);
}

/** Version 4.12 of the script takes any mount at the directory for the resource. Later versions compare the device. */
async function requireOwnDevice(mountPoint: string, { parameters, devices }: BuiltinCall): Promise<void> {
  const device = exclusiveDeviceOf(parameters);
  if (device === null) return;
  const table = mounts();
  // The recorded mount belongs to the resource even if its device has been renamed since.
  const own = devices.mountsOf(directoryOf(parameters), table);
  for (const { source } of table.filter((each) => each.mountPoint === mountPoint && !own.includes(each))) {
    if (source !== device && ((await canonicalPath(source)) ?? source) !== (await canonicalPath(device)))
      throw new UnusualHostState(`${source} is mounted at ${mountPoint} instead of ${device}`);
  }
}

async function start(mountPoint: string, { parameters, programs }: BuiltinCall): Promise<BuiltinAnswer> {
  const { device = '', fstype = '', options = '' } = parameters;
  requireNothingBelow(mountPoint);
  if (isMounted(mountPoint)) return SUCCESS;
  const isOnDevice = exclusiveDeviceOf(parameters) !== null;
  // If the block device does not exist yet, fall back to the OCF script, which waits for udev to create it.
  if (isOnDevice && !(await fileStatus(device))?.isBlockDevice())
    throw new UnusualHostState(`there is no block device ${device}`);
  if (!(await ensureDirectory(mountPoint))) throw new UnusualHostState(`the directory ${mountPoint} cannot be created`);
  // Flush cached blocks: on a shared disk, another host may have written since this host last read.
  if (isOnDevice) await programs.run('blockdev', '--flushbufs', device);
  const type = fstype === 'none' ? [] : ['-t', fstype];
  const { exitCode, errorLine } = await programs.run(
    'mount',
    ...type,
    ...(options === '' ? [] : ['-o', options]),
    device,
    mountPoint,
  );
  if (exitCode === 0) return SUCCESS;
  if (fstype !== 'none' && !isKnownToKernel(fstype))
    throw new UnusualHostState(`the kernel has not loaded the file system type ${fstype}`);
  return ocfAnswer(OCF_EXIT.genericError, errorLine);
}

async function stop(mountPoint: string, { parameters, programs, devices }: BuiltinCall): Promise<BuiltinAnswer> {
  if (!isMounted(mountPoint)) return SUCCESS;
  requireNothingBelow(mountPoint);
  const other = devices.mountsOf(directoryOf(parameters), mounts()).find((each) => each.mountPoint !== mountPoint);
  if (other) throw new UnusualHostState(`${other.source} is mounted a second time, at ${other.mountPoint}`);
  const { exitCode, errorLine } = await programs.run('umount', mountPoint);
  if (exitCode !== 0) throw new UnusualHostState(errorLine);
  if (isMounted(mountPoint)) throw new UnusualHostState(`several file systems are mounted at ${mountPoint}`);
  return SUCCESS;
}

async function monitor(mountPoint: string): Promise<BuiltinAnswer> {
  if (!isMounted(mountPoint)) return ocfAnswer(OCF_EXIT.notRunning);
  // Access the mount point as the script does, so that the monitor times out on a bind mount of a hung network file
  // system.
  await fileStatus(mountPoint);
  return SUCCESS;
}

export const filesystemAgent: BuiltinAgent = {
  programs: ['mount', 'umount'],
  async run(call) {
    const mountPoint = await mountPointOf(directoryOf(call.parameters));
    if (mountPoint === '/') throw new UnusualHostState('the directory is a link to the root directory');
    await requireOwnDevice(mountPoint, call);
    if (call.action === 'start') return start(mountPoint, call);
    return call.action === 'stop' ? stop(mountPoint, call) : monitor(mountPoint);
  },
};
