/**
 * Runs a test on two virtual machines: boots them, controls their power, and saves their state after a failure or a
 * stall.
 */
import { once } from 'node:events';
import { recordDiagnostics } from './diagnostics.ts';
import { failureCount, report } from './findings.ts';
import { buildImage, buildProductDisk, missingPackages } from './image.ts';
import { clusterKey } from './installed-machine.ts';
import type { Machine } from './machine.ts';
import { PowerControl } from './power-control.ts';
import { VirtualMachine } from './virtual-machine.ts';

/** The offset of the power control server's port from the first port of the run. */
const POWER_PORT_OFFSET = 20;

export interface TwoMachines {
  readonly key: Buffer;
  /** Boots a fresh machine as the first or second node. */
  boot(index: 0 | 1): VirtualMachine;
}

/** Runs `scenario` and returns the exit code: 0 on success, 1 if a check failed, 3 if a prerequisite is missing. */
export async function runOnTwoMachines(
  portBase: number,
  scenario: (machines: TwoMachines) => Promise<void>,
): Promise<number> {
  if (!hasPrerequisites(missingPackages())) return 3;
  const image = buildImage();
  const secondDisk = buildProductDisk();
  const powerPort = portBase + POWER_PORT_OFFSET;
  const power = new PowerControl(powerPort);
  const booted: VirtualMachine[] = [];
  const boot: TwoMachines['boot'] = (index) => {
    const name = index === 0 ? 'nyx-primary' : 'nyx-secondary';
    const machine = new VirtualMachine({ name, index, image, secondDisk, portBase, powerPort });
    power.take(machine);
    booted.push(machine);
    return machine;
  };
  await runScenario(booted, () => scenario({ key: clusterKey(), boot }));
  await Promise.all(booted.map((each) => each.destroy()));
  power.close();
  return failureCount() > 0 ? 1 : 0;
}

/** True if this process is root and no package is `missing`. Otherwise prints the remedy. */
export function hasPrerequisites(missing: readonly string[]): boolean {
  if (process.getuid?.() !== 0 || missing.length > 0) {
    process.stderr.write(
      missing.length > 0
        ? `Packages are missing. Run: apt-get install ${missing.join(' ')}\n`
        : 'This test must be run as root.\n',
    );
    return false;
  }
  return true;
}

/** Runs `scenario` with diagnostics until it ends or is interrupted. Reports an error as a failed check. */
export async function runScenario(booted: readonly Machine[], scenario: () => Promise<void>): Promise<void> {
  const stopRecording = recordDiagnostics(booted);
  const interrupted = Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')]);
  const interruption = interrupted.then(() => Promise.reject(new Error('interrupted by a signal')));
  try {
    await Promise.race([scenario(), interruption]);
  } catch (error) {
    report('the test completed', false, String(error));
  }
  await stopRecording();
  if (failureCount() > 0 && process.argv.includes('--keep')) {
    process.stderr.write('The machines are still running. Press Ctrl-C to stop them.\n');
    await interrupted;
  }
}

/** Returns the faults that the command line names, or `usual`, or all with `--all`. Exits with 2 for an unknown name. */
export function chosenFaults<F>(
  faults: Readonly<Record<string, F>>,
  usual = Object.keys(faults),
): (readonly [name: string, fault: F])[] {
  const names = process.argv.slice(2).filter((word) => word !== '--keep');
  if (names.includes('--all')) return Object.entries(faults);
  return (names.length === 0 ? usual : names).map((name) => {
    const fault = faults[name];
    if (fault !== undefined) return [name, fault];
    process.stderr.write(`Unknown fault ${name}. Choose from: ${Object.keys(faults).join(' ')}\n`);
    return process.exit(2);
  });
}
