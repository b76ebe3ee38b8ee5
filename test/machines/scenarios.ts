/** Selects and runs the scenarios of a test on machines, and saves the machines' state after a failure or a stall. */
import { once } from 'node:events';
import { recordDiagnostics } from './diagnostics.ts';
import { failureCount, report } from './findings.ts';
import type { Machine } from './machine.ts';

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
