/**
 * Runs the ring's watchdog code against each watchdog that QEMU emulates for a PC, and against `softdog`. Prints one line
 * per check, and exits with status 1 if any fails.
 *
 * Usage: `pnpm e2e watchdog-drivers [DRIVER...]`
 *
 * Each driver gets one boot of Debian's kernel, which ends with the reset. The guest has no network and no disk, and mounts
 * this machine's files read-only. Its clock counts instructions, so the load of this machine does not affect the times.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { WatchdogGuarantee } from '@nyx/membership';
import { failureCount, report } from './findings.ts';
import { buildInitialRamDisk, CACHE, ensureKernel, missingPackages, REPOSITORY, run } from './image.ts';
import { chosenFaults, hasPrerequisites } from './scenarios.ts';

const DIRECTORY = join(CACHE, 'watchdog-drivers');
const BOOT_LIMIT_MS = 1_200_000;
const TOOLS = { 'qemu-system-x86_64': 'qemu-system-x86', cpio: 'cpio', depmod: 'kmod', busybox: 'busybox-static' };

interface Driver {
  readonly qemu: readonly string[];
  /** Shell commands. `load` is modprobe, and `step` runs steps of `watchdog-guest.ts`. */
  readonly prepare: string;
  readonly identity: string;
  /** Whether the last feed is limited only by the device's own countdown. */
  readonly hasLongBound?: boolean;
  /** The checks of `prepare`, and the line of the guest that each expects. */
  readonly checks?: Readonly<Record<string, RegExp>>;
}

const HAS_PRETIMEOUT = { 'the device has a pretimeout before Nyx opens it': /^nyx: pretimeout set/m };

const DRIVERS: Readonly<Record<string, Driver>> = {
  i6300esb: { qemu: ['-device', 'i6300esb'], prepare: 'load i6300esb', identity: 'i6300ESB timer' },
  ib700wdt: { qemu: ['-device', 'ib700'], prepare: 'load ib700wdt', identity: 'IB700 WDT' },
  iTCO_wdt: {
    qemu: ['-machine', 'q35', '-global', 'ICH9-LPC.noreboot=false'],
    prepare: 'load lpc_ich; load iTCO_wdt',
    identity: 'iTCO_wdt',
  },
  ipmi_watchdog: {
    qemu: ['-device', 'ipmi-bmc-sim,id=bmc', '-device', 'isa-ipmi-kcs,bmc=bmc'],
    prepare: `load ipmi_si; load ipmi_watchdog action=none preaction=pre_int preop=preop_panic
      step refusal pretimeout
      echo reset >/sys/module/ipmi_watchdog/parameters/action`,
    identity: 'IPMI',
    hasLongBound: true,
    checks: { 'a BMC that takes no action is refused': /^nyx: refused .*action is none/m, ...HAS_PRETIMEOUT },
  },
  // QEMU has no iLO, so this pretimeout stands in for that of hpwdt.
  softdog: {
    qemu: [],
    prepare: `load softdog; load pretimeout_panic
      echo panic >/sys/class/watchdog/watchdog0/pretimeout_governor
      step pretimeout`,
    identity: 'Software Watchdog',
    checks: HAS_PRETIMEOUT,
  },
};

/** The kernel passes its parameter `nyx_script` on as a variable. The guest has its own /dev. */
const INIT = `#!/busybox sh
for module in $(/busybox cat /modules/order); do /busybox insmod /modules/$module; done
/busybox mount -t 9p -o ro,trans=virtio,cache=loose,msize=262144 files /root
/busybox mount -t devtmpfs dev /root/dev
/busybox mount -t proc proc /root/proc
/busybox mount -t sysfs sys /root/sys
/busybox mount -t tmpfs run /root/run
/busybox chroot /root /bin/sh "$nyx_script"
/busybox poweroff -f
`;

/** Bundles the guest's program, because an emulated processor takes long to load the sources. */
function buildProgram(): string {
  const program = join(DIRECTORY, 'guest.mjs');
  run(join(REPOSITORY, 'node_modules/.bin/esbuild'), [
    ...[join(import.meta.dirname, 'watchdog-guest.ts'), `--outfile=${program}`],
    ...['--bundle', '--format=esm', '--platform=node', '--external:koffi'],
    '--banner:js=const require = process.getBuiltinModule("module").createRequire(import.meta.url);',
  ]);
  symlinkSync(join(REPOSITORY, 'packages/daemon/node_modules'), join(DIRECTORY, 'node_modules'));
  return program;
}

function check(name: string, { identity, hasLongBound = false, checks }: Driver, output: string): void {
  const expected = {
    ...checks,
    'the machine stays up while the watchdog is fed': /^nyx: outlived feeding/m,
    'the machine stays up after the watchdog is disarmed': /^nyx: outlived disarming/m,
    'a new process takes the watchdog over after a crash': /^nyx: outlived a crash/m,
  };
  for (const [sentence, line] of Object.entries(expected)) report(`${name}: ${sentence}`, line.test(output));
  const promised = /^nyx: promised (.*)/m.exec(output)?.[1];
  report(`${name}: the watchdog is armed`, promised !== undefined, promised);
  if (promised === undefined) return;
  const { driver, timeoutMs, lastFeedWithinMs } = JSON.parse(promised) as WatchdogGuarantee;
  report(`${name}: the driver is identified`, driver === identity);
  report(`${name}: the bound on late feeds suits the driver`, lastFeedWithinMs > timeoutMs === hasLongBound);
  const silentMs = Number([...output.matchAll(/^nyx: silent (\d+)\s/gm)].at(-1)?.[1]);
  report(
    `${name}: a partitioned machine is reset after the timeout, and before its peer takes over`,
    silentMs >= timeoutMs && silentMs < lastFeedWithinMs + 2 * timeoutMs && !/was not reset|Kernel panic/.test(output),
    `${silentMs} ms`,
  );
}

function main(): number {
  const drivers = chosenFaults(DRIVERS);
  if (!hasPrerequisites(missingPackages(TOOLS))) return 3;
  rmSync(DIRECTORY, { recursive: true, force: true });
  mkdirSync(DIRECTORY, { recursive: true });
  const kernel = ensureKernel();
  const initialRamDisk = join(DIRECTORY, 'initial.gz');
  buildInitialRamDisk(initialRamDisk, kernel.directory, ['virtio_pci', '9pnet_virtio', '9p'], INIT);
  const program = buildProgram();
  for (const [name, driver] of drivers) {
    const [script, log] = [join(DIRECTORY, `${name}.sh`), join(DIRECTORY, `${name}.log`)];
    const lines = [
      `load() { /sbin/modprobe --dirname '${kernel.directory}' --config /dev/null "$@"; }`,
      `step() { '${process.execPath}' '${program}' "$@"; }`,
      ...[driver.prepare, 'sleep 0', '{ step crash >/dev/console; echo; } | step partition', ''],
    ];
    writeFileSync(script, lines.join('\n'));
    writeFileSync(log, '');
    const kernelLine = `console=ttyS0 quiet panic=-1 norandmaps mitigations=off cryptomgr.notests nyx_script=${script}`;
    const qemu = [
      ...['-nodefaults', '-accel', 'tcg', '-icount', 'shift=0,sleep=off', '-m', '512', '-display', 'none'],
      ...['-no-reboot', '-serial', `file:${log}`, '-kernel', kernel.image, '-initrd', initialRamDisk],
      ...['-virtfs', 'local,path=/,mount_tag=files,readonly=on,security_model=none,multidevs=remap'],
      ...['-append', kernelLine, ...driver.qemu],
    ];
    const failures = failureCount();
    const { status } = spawnSync('qemu-system-x86_64', qemu, { stdio: 'inherit', timeout: BOOT_LIMIT_MS });
    report(`${name}: the machine has run to its end`, status === 0);
    check(name, driver, readFileSync(log, 'utf8'));
    if (failureCount() > failures) process.stderr.write(`The machine's console is in ${log}\n`);
  }
  return failureCount() > 0 ? 1 : 0;
}

process.exit(main());
