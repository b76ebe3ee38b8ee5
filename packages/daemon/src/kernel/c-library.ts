/**
 * Bindings for libc functions that Node.js does not expose. They are loaded on first use, so a process that needs none
 * of them has no overhead.
 */

import { promisify } from 'node:util';

/**
 * The libc functions. Addresses and buffers are passed as byte arrays. Each returns the C result, where -1 means
 * failure.
 */
export interface CLibrary {
  socket(domain: number, type: number, protocol: number): number;
  sendto(
    fd: number,
    bytes: Uint8Array,
    byteCount: number,
    flags: number,
    address: Uint8Array,
    addressByteCount: number,
  ): number;
  recvfrom(
    fd: number,
    bytes: Uint8Array,
    byteCount: number,
    flags: number,
    address: Uint8Array,
    addressByteCount: Uint32Array,
  ): number;
  setsockopt(fd: number, level: number, option: number, value: Uint8Array, byteCount: number): number;
  ioctl(fd: number, request: number, value: Uint8Array): number;
  posix_spawnattr_init(attributes: Uint8Array): number;
  posix_spawnattr_setflags(attributes: Uint8Array, flags: number): number;
  posix_spawnattr_setsigdefault(attributes: Uint8Array, signals: Uint8Array): number;
  posix_spawnattr_setsigmask(attributes: Uint8Array, signals: Uint8Array): number;
  posix_spawn_file_actions_init(actions: Uint8Array): number;
  posix_spawn_file_actions_destroy(actions: Uint8Array): number;
  posix_spawn_file_actions_addopen(actions: Uint8Array, fd: number, path: string, flags: number, mode: number): number;
  posix_spawn_file_actions_adddup2(actions: Uint8Array, fd: number, newFd: number): number;
  posix_spawn_file_actions_addchdir_np(actions: Uint8Array, path: string): number;
  posix_spawn_file_actions_addclosefrom_np(actions: Uint8Array, fd: number): number;
  /**
   * Runs on a worker thread, because the call blocks until the new program is executing. `args` and `environment` must
   * end with `null`. Resolves to an errno value, or 0 on success.
   */
  posix_spawn(
    pid: Int32Array,
    path: string,
    actions: Uint8Array,
    attributes: Uint8Array,
    args: readonly (string | null)[],
    environment: readonly (string | null)[],
  ): Promise<number>;
  /** Creates a pipe and stores its read end in `fds[0]` and its write end in `fds[1]`. */
  pipe2(fds: Int32Array, flags: number): number;
  waitpid(pid: number, status: Int32Array, options: number): number;
  timer_create(clock: number, event: Int32Array, timer: BigInt64Array): number;
  timer_settime(timer: bigint, flags: number, setting: BigInt64Array, previous: null): number;
  /** Runs on a worker thread, because the call reads the pages from disk. `lastError` does not apply to it. */
  mlock(address: bigint, byteCount: bigint): Promise<number>;
  prctl(option: number, first: number, second: number, third: number, fourth: number): number;
  getrlimit(resource: number, limits: BigUint64Array): number;
  setrlimit(resource: number, limits: BigUint64Array): number;
  /** Makes a system call with integer arguments, for which older versions of glibc have no function. */
  syscall(call: number, first: number, second: number, third: number | bigint): number;
  /** Returns the address of `bytes`, for a pointer inside a structure. */
  addressOf(bytes: Uint8Array): bigint;
  /** Returns the symbolic name of an errno value, such as `ECONNREFUSED`. */
  errorName(error: number): string;
  /** Returns the errno name of the last failed call, such as `ECONNREFUSED`. */
  lastError(): string;
}

const PROTOTYPES = {
  socket: 'int socket(int domain, int type, int protocol)',
  sendto: 'long sendto(int fd, const uint8_t *bytes, size_t count, int flags, const uint8_t *address, uint32_t length)',
  recvfrom:
    'long recvfrom(int fd, _Out_ uint8_t *bytes, size_t count, int flags, _Out_ uint8_t *address, _Inout_ uint32_t *length)',
  setsockopt: 'int setsockopt(int fd, int level, int option, const uint8_t *value, uint32_t length)',
  ioctl: 'int ioctl(int fd, unsigned long request, _Inout_ uint8_t *value)',
  posix_spawnattr_init: 'int posix_spawnattr_init(_Inout_ uint8_t *attributes)',
  posix_spawnattr_setflags: 'int posix_spawnattr_setflags(_Inout_ uint8_t *attributes, short flags)',
  posix_spawnattr_setsigdefault:
    'int posix_spawnattr_setsigdefault(_Inout_ uint8_t *attributes, const uint8_t *signals)',
  posix_spawnattr_setsigmask: 'int posix_spawnattr_setsigmask(_Inout_ uint8_t *attributes, const uint8_t *signals)',
  posix_spawn_file_actions_init: 'int posix_spawn_file_actions_init(_Inout_ uint8_t *actions)',
  posix_spawn_file_actions_destroy: 'int posix_spawn_file_actions_destroy(_Inout_ uint8_t *actions)',
  posix_spawn_file_actions_addopen:
    'int posix_spawn_file_actions_addopen(_Inout_ uint8_t *actions, int fd, const char *path, int flags, uint32_t mode)',
  posix_spawn_file_actions_adddup2:
    'int posix_spawn_file_actions_adddup2(_Inout_ uint8_t *actions, int fd, int new_fd)',
  posix_spawn_file_actions_addchdir_np:
    'int posix_spawn_file_actions_addchdir_np(_Inout_ uint8_t *actions, const char *path)',
  posix_spawn_file_actions_addclosefrom_np:
    'int posix_spawn_file_actions_addclosefrom_np(_Inout_ uint8_t *actions, int fd)',
  posix_spawn:
    'int posix_spawn(_Out_ int32_t *pid, const char *path, const uint8_t *actions, const uint8_t *attributes, const char **args, const char **environment)',
  pipe2: 'int pipe2(_Out_ int32_t *fds, int flags)',
  waitpid: 'int waitpid(int pid, _Out_ int32_t *status, int options)',
  timer_create: 'int timer_create(int clock, const int32_t *event, _Out_ int64_t *timer)',
  timer_settime: 'int timer_settime(int64_t timer, int flags, const int64_t *setting, void *previous)',
  mlock: 'int mlock(uintptr_t address, size_t count)',
  prctl: 'int prctl(int option, long first, long second, long third, long fourth)',
  getrlimit: 'int getrlimit(int resource, _Out_ uint64_t *limits)',
  setrlimit: 'int setrlimit(int resource, const uint64_t *limits)',
  syscall: 'long syscall(long call, long first, long second, long third)',
} as const;

/** The most that koffi supports. */
const ASYNC_CALLS_MAX = 4096;

let loading: Promise<CLibrary> | null = null;

async function load(): Promise<CLibrary> {
  const { default: koffi } = await import('koffi');
  // The default of 256 is too low for a burst of launches, which the limits on operations allow.
  koffi.config({ max_async_calls: ASYNC_CALLS_MAX });
  const library = koffi.load('libc.so.6');
  const names = new Map(Object.entries(koffi.os.errno).map(([name, value]) => [value, name]));
  const errorName = (error: number): string => names.get(error) ?? `error ${error}`;
  const functions = Object.entries(PROTOTYPES).map(([name, prototype]) => [name, library.func(prototype)]);
  return {
    ...(Object.fromEntries(functions) as Pick<CLibrary, keyof typeof PROTOTYPES>),
    posix_spawn: promisify(library.func(PROTOTYPES.posix_spawn).async) as CLibrary['posix_spawn'],
    mlock: promisify(library.func(PROTOTYPES.mlock).async) as CLibrary['mlock'],
    addressOf: (bytes) => koffi.address(bytes),
    errorName,
    lastError: () => errorName(koffi.errno()),
  };
}

/**
 * Returns the libc bindings, loading them once. Rejects if they cannot be loaded (libc is not glibc, or there is no
 * prebuilt binding).
 */
export function cLibrary(): Promise<CLibrary> {
  loading ??= load();
  return loading;
}
