/** Interprets the parameters of `ocf:heartbeat:Filesystem` as that agent does. */
import type { OperationRequest } from '../contract.ts';

export const FILESYSTEM_AGENT = 'ocf:heartbeat:Filesystem';

type Parameters = Readonly<Record<string, string>>;

/** File systems that have no block device, or whose device is meant to be used by several hosts at once. */
const NOT_EXCLUSIVE =
  /^(?:none|tmpfs|overlay(?:fs)?|zfs|nfs4?|efs|smbfs|cifs|glusterfs|ceph|rozofs|cvfs|lustre|gfs2|ocfs2)$/;
/** Options that mount a file or a part of a file system. */
const PARTIAL = /(?:^|,)(?:r?bind|loop|subvol|subvolid)(?:[=,]|$)/;
const BY_TAG = /^(?:(?<uuid>-U|--uuid|UUID(?==))|-L|--label|LABEL(?==))[\s=]*(?<value>.+)$/;

/** The `directory` parameter without trailing slashes; empty if it is not given. */
export const directoryOf = ({ directory = '' }: Parameters): string => directory.replace(/(?<=.)\/+$/, '');

/**
 * Returns the path of the block device that the resource mounts as a whole and that must not be mounted on two hosts.
 * Returns `null` for bind mounts, btrfs subvolumes, and memory, network and cluster file systems. A label or UUID maps
 * to its udev link in `/dev/disk`.
 */
export function exclusiveDeviceOf({ device = '', fstype = '', options = '' }: Parameters): string | null {
  if (NOT_EXCLUSIVE.test(fstype) || PARTIAL.test(options)) return null;
  const tag = BY_TAG.exec(device)?.groups;
  if (tag) return `/dev/disk/by-${tag.uuid === undefined ? 'label' : 'uuid'}/${tag.value}`;
  return device.startsWith('/') ? device : null;
}

/** Whether `force_unmount` lets a stop signal the processes that use the file system. */
export const maySignalUsers = ({ force_unmount = '' }: Parameters): boolean =>
  /^(?:|true|yes|1|on|safe)$/i.test(force_unmount);

/** Twice the length of a stop with `fast_stop`. With a shorter timeout, the script sends SIGKILL soon enough. */
const FAST_STOP_FROM_MS = 12_000;

/**
 * Whether the request is a stop that is first tried with `fast_stop`. A configured `fast_stop` or `signal_delay` says how
 * long processes may take to exit. A network or cluster file system can need more time to write its data back.
 */
export function beginsWithFastStop({ agent, action, timeoutMs, parameters }: OperationRequest): boolean {
  if (agent !== FILESYSTEM_AGENT || action !== 'stop' || timeoutMs <= FAST_STOP_FROM_MS) return false;
  const { fast_stop, signal_delay, fstype = '' } = parameters;
  const isLocal = exclusiveDeviceOf(parameters) !== null || /^(?:none|tmpfs|btrfs|zfs)$/.test(fstype);
  return isLocal && !fast_stop && !signal_delay;
}
