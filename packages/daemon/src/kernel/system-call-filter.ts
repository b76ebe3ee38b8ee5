/** Builds and installs the listener's seccomp filters, as classic BPF programs. See seccomp(2). */
import { constants } from 'node:os';
import { assert } from '@nyx/foundation';
import type { CLibrary } from './c-library.ts';

/** A constant's value on x86-64 and on AArch64. */
type PerArchitecture = readonly [x64: number, arm64: number];
type Instruction = readonly [code: number, skipIfTrue: number, skipIfFalse: number, operand: number];

/** The calls that a running Node.js needs to serve sockets. None opens a file, sends a signal or creates a process. */
const SERVING_CALLS: Readonly<Record<string, PerArchitecture>> = {
  read: [0, 63],
  write: [1, 64],
  writev: [20, 66],
  close: [3, 57],
  fstat: [5, 80],
  munmap: [11, 215],
  mremap: [25, 216],
  mprotect: [10, 226],
  madvise: [28, 233],
  brk: [12, 214],
  pkey_mprotect: [329, 288],
  futex: [202, 98],
  sched_yield: [24, 124],
  sched_getaffinity: [204, 123],
  sched_getparam: [143, 121],
  sched_getscheduler: [145, 120],
  getpid: [39, 172],
  gettid: [186, 178],
  getrandom: [318, 278],
  getrusage: [98, 165],
  clock_gettime: [228, 113],
  gettimeofday: [96, 169],
  clock_nanosleep: [230, 115],
  rt_sigaction: [13, 134],
  rt_sigprocmask: [14, 135],
  rt_sigreturn: [15, 139],
  restart_syscall: [219, 128],
  exit: [60, 93],
  exit_group: [231, 94],
  epoll_ctl: [233, 21],
  epoll_pwait: [281, 22],
  bind: [49, 200],
  listen: [50, 201],
  accept4: [288, 242],
  connect: [42, 203],
  shutdown: [48, 210],
  getsockname: [51, 204],
  getpeername: [52, 205],
  getsockopt: [55, 209],
  setsockopt: [54, 208],
  fcntl: [72, 25],
  // koffi syncs the standard streams at exit, and deadlocks if that is denied.
  fsync: [74, 82],
};
const MMAP: PerArchitecture = [9, 222];
const SOCKET: PerArchitecture = [41, 198];
const SECCOMP: PerArchitecture = [317, 277];
const IO_URING_SETUP: PerArchitecture = [425, 425];
const AUDIT_ARCH: PerArchitecture = [0xc000_003e, 0xc000_00b7];

/** AF_UNIX, AF_INET and AF_INET6. */
const ADDRESS_FAMILIES = [1, 2, 10];
/** The bits of a socket type that SOCK_STREAM does not have. */
const NOT_STREAM = 0xe;
/** MAP_SHARED and MAP_GROWSDOWN: such memory does not count toward RLIMIT_DATA. */
const UNCOUNTED_MAPPING = 0x101;
const SECCOMP_SET_MODE_FILTER = 1;
const SECCOMP_FILTER_FLAG_TSYNC = 1;

function native([x64, arm64]: PerArchitecture): number {
  assert(process.arch === 'x64' || process.arch === 'arm64', 'the architecture must be x86-64 or AArch64');
  return process.arch === 'x64' ? x64 : arm64;
}

const ALLOW: Instruction = [0x06, 0, 0, 0x7fff_0000];
const DENY: Instruction = [0x06, 0, 0, 0x5_0000 + constants.errno.EPERM];
const LOAD_CALL: Instruction = [0x20, 0, 0, 0];
const LOAD_ARCHITECTURE: Instruction = [0x20, 0, 0, 4];
const loadArgument = (index: number): Instruction => [0x20, 0, 0, 16 + 8 * index];
const ifEqual = (value: number, ...body: Instruction[]): Instruction[] => [[0x15, 0, body.length, value], ...body];
const ifAnyBit = (mask: number, ...body: Instruction[]): Instruction[] => [[0x45, 0, body.length, mask], ...body];

function install(library: CLibrary, rules: readonly Instruction[]): void {
  const program = [LOAD_ARCHITECTURE, ...ifEqual(native(AUDIT_ARCH), LOAD_CALL, ...rules), DENY];
  // `struct sock_fprog` has 16 bytes. The instructions follow it in the same buffer.
  const bytes = Buffer.from(new ArrayBuffer(16 + 8 * program.length));
  const address = library.addressOf(bytes);
  bytes.writeUInt16LE(program.length, 0);
  bytes.writeBigUInt64LE(address + 16n, 8);
  for (const [index, [code, skipIfTrue, skipIfFalse, operand]] of program.entries()) {
    bytes.set([code, 0, skipIfTrue, skipIfFalse], 16 + 8 * index);
    bytes.writeUInt32LE(operand, 20 + 8 * index);
  }
  if (library.syscall(native(SECCOMP), SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_TSYNC, address) !== 0)
    throw new Error(`cannot install a system call filter (${library.lastError()})`);
}

/** Prevents new io_uring instances, whose operations no filter sees. Requires `no_new_privs`; throws on failure. */
export const forbidIoUring = (library: CLibrary): void =>
  install(library, [...ifEqual(native(IO_URING_SETUP), DENY), ALLOW]);

/**
 * Limits all threads to private memory and stream sockets; other calls fail with EPERM. Requires `no_new_privs`; throws
 * on failure.
 */
export const allowOnlyServing = (library: CLibrary): void =>
  install(library, [
    ...Object.values(SERVING_CALLS).flatMap((call) => ifEqual(native(call), ALLOW)),
    ...ifEqual(native(MMAP), loadArgument(3), ...ifAnyBit(UNCOUNTED_MAPPING, DENY), ALLOW),
    ...ifEqual(
      native(SOCKET),
      loadArgument(1),
      ...ifAnyBit(NOT_STREAM, DENY),
      loadArgument(0),
      ...ADDRESS_FAMILIES.flatMap((family) => ifEqual(family, ALLOW)),
    ),
  ]);
