/** Runs the commands of the DRBD guide, and checks the status between them. */
import type { StatusView } from '@nyx/contract';
import { pageAt } from '../../documentation/command-lines.ts';
import { hasDrbdState, statusOf, submitChange } from '../disk-checks.ts';
import { documentedBlock } from '../documented-setup.ts';
import { eventually, report } from '../findings.ts';
import type { Guest } from '../user-mode/guest.ts';

export interface Procedure {
  /** Starts from a healthy cluster, which must become healthy again without further commands. */
  run(active: Guest, idle: Guest): Promise<void>;
  /** The procedure discards what the active host writes meanwhile, so the writer runs only before and after it. */
  readonly discardsWrites?: true;
}

/** Returns the commands of the guide's code block whose comment starts with `title`. */
export const block = (title: string): string => documentedBlock('guides/drbd.md', title).trim();

/** Returns `command`, and throws unless the guide's text has it. */
export function inline(command: string): string {
  if (!pageAt('docs/guides/drbd.md').includes(`\`${command}\``)) throw new Error(`the guide does not have: ${command}`);
  return command;
}

/** Runs commands that must succeed, and returns their output on one line. Only their timeout is increased. */
export async function enter(guest: Guest, commands: string): Promise<string> {
  const patient = commands.replace(/nyxctl (recover|standby|move|stop|start|cleanup) /, '$&--timeout 10min ');
  const output = (await guest.must(`exec 2>&1; ${patient}`)).replace(/\s+/g, ' ');
  report(`${guest.name}# ${commands.replace(/\n\s*/g, '; ')}`, true, output);
  return output;
}

export async function checkRefused(guest: Guest, command: string, reason: RegExp): Promise<void> {
  const { status, stderr } = await guest.run(command);
  const text = stderr.replace(/\s+/g, ' ');
  report(`${command} is refused`, status !== 0 && reason.test(text), text);
}

/** Waits until the cluster has settled with a status for which `holds` is true. */
export const checkStatus = (guest: Guest, sentence: string, holds: (status: StatusView) => boolean): Promise<void> =>
  eventually(sentence, async () => {
    const status = await statusOf(guest);
    return status?.settled === true && holds(status);
  });

/** Returns one line for each problem, with its advice. */
export const problemsIn = ({ verdict }: StatusView): string =>
  verdict.problems.map(({ summary, cause, nextStep }) => [summary, cause, nextStep?.text].join(' ')).join('\n');

/** Waits until a problem matches `wanted` and none matches `unwanted`. */
export const checkProblem = (guest: Guest, wanted: RegExp, unwanted?: RegExp): Promise<void> =>
  checkStatus(
    guest,
    `the status says ${wanted}`,
    (status) => wanted.test(problemsIn(status)) && !unwanted?.test(problemsIn(status)),
  );

export async function checkHealthy(guest: Guest): Promise<void> {
  await eventually('both disks are up to date', () => hasDrbdState(guest, 'cs:Connected .* ds:UpToDate/UpToDate'));
  await checkStatus(
    guest,
    'the status has no problem, and promises a takeover',
    ({ verdict, takeoverGaps }) => verdict.problems.length === 0 && takeoverGaps?.length === 0,
  );
}

/** A slow resynchronization or verification lasts until the test has seen it. */
export const setSpeed = (guest: Guest, speed: 'slow' | 'fast'): Promise<string> =>
  guest.must(`drbdsetup disk-options 0 --resync-rate=${speed === 'slow' ? '40K' : '20M'}`);

export async function putInStandby(guest: Guest): Promise<void> {
  await submitChange(guest, `nodes/${guest.name}/standby`);
  await checkStatus(
    guest,
    'only the other replica runs, and has the claim',
    ({ replicas, overrides }) => replicas.length === 1 && overrides.length === 1,
  );
}
