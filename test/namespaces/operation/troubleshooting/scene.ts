/** The actions of an operator, who types only commands that the documentation or Nyx has printed. */
import type { HealthState, StatusView } from '@nyx/contract';
import { expect, onTestFinished, vi } from 'vitest';
import { DEADLINE_MS, waitFor } from '../../../../tools/lab/deadline.ts';
import { commandsIn } from '../../../documentation/advice.ts';
import type { Procedure } from '../../../documentation/procedures.ts';
import type { HostSite } from '../../host-site.ts';
import type { SystemdHost } from '../../systemd-host.ts';
import { untilReported } from './cluster.ts';

export interface Situation {
  readonly name: string;
  /** The beginnings of the titles of the documented procedures. */
  readonly follows: readonly string[];
  readonly configuration?: string;
  /** Creates the situation and follows the advice. The client must then be served without further help. */
  run(scene: Scene): Promise<void>;
}

export type Scene = ReturnType<typeof sceneOf>;

/** The commands that the operator has read in the current situation. */
const steps = new Set<string>();

const asStep = (command: string): string => {
  if (!command.includes('--confirm')) steps.add(command);
  return command;
};

/** Makes the host run each step a second time, as if it were pasted twice. That may fail, but must leave its files intact. */
function repeatSteps(host: SystemdHost): void {
  const must = host.must.bind(host);
  const spy = vi.spyOn(host, 'must').mockImplementation(async (script) => {
    const output = await must(script);
    if (![...steps].some((step) => script === step || script.endsWith(`| ${step}`))) return output;
    await host.run(script);
    await must('test -s /etc/nyx/nyx.yaml && test -s /etc/nyx/cluster.key');
    return output;
  });
  onTestFinished(() => spy.mockRestore());
}

/** Each documented command that the operator takes is added to `typed`, as `TITLE: COMMAND`. */
export function sceneOf(
  site: HostSite,
  [active, idle]: readonly [SystemdHost, SystemdHost],
  procedures: readonly Procedure[],
  typed: Set<string>,
) {
  steps.clear();
  for (const host of [active, idle]) repeatSteps(host);
  /** Returns a command of the procedures, with the service or `value` for its placeholders. Fails if none prints it. */
  function printed(line: string, value = ''): string {
    const sources = procedures.filter(({ commands }) => commands.includes(line));
    expect(sources, `the procedures that print ${line}`).not.toEqual([]);
    for (const { title } of sources) typed.add(`${title}: ${line}`);
    return asStep(line.replace(/WEB|RESOURCE/, 'web').replaceAll(/\b[A-Z]{3,}\b/g, value));
  }
  const untilUnserved = () => waitFor('an outage', DEADLINE_MS, async () => (await site.page()) === null);
  return { site, active, idle, printed, untilUnserved };
}

/** Waits until the status has a problem that matches, and one of the states if any are given. */
export const untilProblem = (host: SystemdHost, problem: RegExp, ...states: readonly HealthState[]) =>
  untilReported(
    host,
    `the problem ${problem} ${states.join(' or ')}`,
    ({ verdict }) =>
      (states.length === 0 || states.includes(verdict.state)) && problem.test(JSON.stringify(verdict.problems)),
  );

export const untilNoProblem = (host: SystemdHost, problem: RegExp) =>
  untilReported(host, `the end of ${problem}`, ({ verdict }) => !problem.test(JSON.stringify(verdict.problems)));

/** Waits until the screen of `nyxctl status` shows a command that begins with `start`, and returns that command. */
export async function advised(host: SystemdHost, start: string): Promise<string> {
  await untilProblem(host, new RegExp(start));
  const line = await host.until(`nyxctl status | grep -o '${start}.*'`);
  return asStep(commandsIn(line)[0] ?? line);
}

/** Waits for the first problem to match, and returns the commands of its steps that are for this host. */
export async function advisedSteps(host: SystemdHost, problem: RegExp): Promise<readonly string[]> {
  // Unlike the API, `nyxctl` has a status without a manager.
  const first = await waitFor(`the first problem ${problem} on ${host.name}`, DEADLINE_MS, async () => {
    const { stdout } = await host.run('nyxctl status --json');
    const found = (JSON.parse(stdout || '{}') as Partial<StatusView>).verdict?.problems[0];
    return problem.test(JSON.stringify(found ?? '')) && found;
  });
  return (first.nextStep?.steps ?? [])
    .flatMap(({ commands }) => commands)
    .flatMap(({ line, hosts }) => (hosts.includes(host.name) ? asStep(line) : []));
}

/** Returns a script that runs the command on a terminal, and answers its question with yes. */
export const confirmed = (command: string): string => `echo y | script -qec '${command}' /dev/null`;
