/** The steps of the release check. Those of `.ci/run --full` come from that script, so they are listed only there. */
import { execFileSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { RARE_FAULTS } from '../machines/disk-faults.ts';
import { WITNESS_FAULTS } from '../machines/witness-faults.ts';
import { filesOf } from '../suites.ts';

export interface Step {
  /** Lower-case words, joined by hyphens. Selects the step on the command line, and names its files. */
  readonly name: string;
  /** The estimated duration on an idle machine with two cores. */
  readonly minutes: number;
  /** A command line for `sh`. It exits with 3 if this machine lacks a prerequisite, and names that on its last line. */
  readonly command: string;
  /** Matches the output line with which a program that has no such exit status reports a missing prerequisite. */
  readonly unavailable?: RegExp;
  /** Set if the step passes although Vitest has skipped tests. */
  readonly maySkipTests?: true;
}

const step = (name: string, minutes: number, command: string): Step => ({ name, minutes, command });

/** Divides the arguments `words` between `count` steps, which take `minutes` each. */
const divided = (name: string, minutes: number, command: string, words: readonly string[], count: number): Step[] =>
  Array.from({ length: Math.min(count, words.length) }, (_, part) =>
    step(`${name}-${part + 1}`, minutes, [command, ...words.filter((_, at) => at % count === part)].join(' ')),
  );

const RECIPE_TEST = 'test/namespaces/recipes.test.ts';
/** The slow suite omits some tests of this file, and `pnpm e2e ansible` runs all. */
const ANSIBLE_TEST = 'test/namespaces/ansible.test.ts';

function slowSuite(command: string): readonly Step[] {
  const files = filesOf('slow').filter((file) => file !== RECIPE_TEST && file !== ANSIBLE_TEST);
  return [
    ...divided('test-slow', 5, command, files, 6),
    step('test-recipes', 30, `NYX_TEST_RECIPE=all ${command} ${RECIPE_TEST}`),
    step('test-ansible', 10, 'pnpm e2e ansible'),
  ];
}

/** The estimates for the steps of `.ci/run` that take more than a minute. */
const CI_MINUTES: Readonly<Record<string, number>> = {
  'test-quick': 8,
  'the-simulated-suite': 6,
  'the-reference-stack-with-drbd': 9,
  'random-faults-in-containers': 4,
  'simulator-matrix-of-failures-first-half': 6,
  'simulator-matrix-of-failures-second-half': 6,
  'simulator-matrix-of-sick-hosts': 6,
  'simulator-table-of-procedures': 4,
  'simulator-another-build': 12,
  'simulator-rings': 10,
  'simulator-every-fault-at-every-message-of-two-nodes': 4,
  'simulator-clusters': 3,
  'simulator-matrix-of-interruptions': 5,
  'simulator-generated-shapes': 2,
};

/** Turns the title of a step into its name. Drops the seeds, because they change with each commit. */
const nameOf = (title: string): string =>
  title
    .replace(/(, \d+ seeds)? from \d+$|, (seed|part) .*/g, '')
    .replace(/\W+/g, '-')
    .toLowerCase();

/** Returns the steps for one line of `.ci/run --list`. */
function stepsOfLine(line: string): readonly Step[] {
  const [title = '', ...words] = line.split('\t');
  const name = title === 'pnpm test' ? 'test-quick' : nameOf(title);
  const command = words.join(' ').replace(/^(counted|pnpm --silent) /, 'pnpm ');
  if (command === 'pnpm test slow') return slowSuite(command);
  // CI runs two simulations at a time, but here each one has the machine to itself.
  const parallel = command.replace(/^pnpm sim /, `$&--jobs ${availableParallelism()} `);
  const [, runMutants, mutants] = /^(.* --mutants) (.*)/.exec(parallel) ?? [];
  if (runMutants && mutants) return divided('simulator-mutants', 4, runMutants, mutants.split(' '), 10);
  return [step(name, CI_MINUTES[name] ?? 1, parallel)];
}

function ciSteps(): readonly Step[] {
  const listed = execFileSync(join(import.meta.dirname, '../../.ci/run'), ['--list'], { encoding: 'utf8' });
  return listed.trim().split('\n').flatMap(stepsOfLine);
}

/** The short forms only show that each benchmark works. Their figures are not for publication. */
const BENCHMARKS: readonly Step[] = [
  step('bench-failover-lab', 4, 'pnpm bench failover --runs 1 --only nyx-default,keepalived,pacemaker-default,ipmi'),
  step('bench-failover-drbd', 8, 'pnpm bench failover --runs 1 --only drbd --events failover'),
  step('bench-faults', 3, 'pnpm bench faults frozen dead-with-pdu witness-dead-bmc witness-measured witness-quorum'),
  step('bench-sick-hosts', 9, 'pnpm bench faults sick --nyx'),
  step('bench-flood', 1, 'pnpm bench flood --seconds 10'),
  step('bench-hostile', 1, 'pnpm bench hostile --seconds 10'),
  step('bench-cost', 1, 'pnpm bench cost --seconds 5 --warm-up 5'),
  step('bench-scale-nodes', 1, 'pnpm bench scale --nodes 5'),
  step('bench-scale-resources', 1, 'pnpm bench scale --resources 10'),
  step('bench-membership', 5, 'pnpm bench membership --quick --deaths 1 --seconds 5 --nodes 2,3 --bytes 1024'),
  step('bench-scheduler', 1, 'pnpm bench scheduler --only 4x125'),
];

/** Returns every step, in the order of a whole run: software is installed before its tests, and the longest steps come last. */
export const releaseSteps = (): readonly Step[] => [
  { ...step('audit', 1, 'pnpm audit'), unavailable: /The audit endpoint .*/ },
  ...ciSteps(),
  step('test-release', 20, 'pnpm e2e release'),
  step('test-conda-node', 8, 'test/release-check/on-conda-node.sh --mode quick'),
  ...Object.entries({ 12: 'bookworm', 13: 'trixie' }).map(([number, release]) => ({
    ...step(`readme-debian-${number}`, 15, `test/release-check/fresh-clone.sh ${release}`),
    // A newcomer's machine lacks the databases and the other optional software.
    maySkipTests: true as const,
  })),
  step('test-witness', 15, 'pnpm e2e witness'),
  step('test-containers', 5, 'pnpm e2e containers'),
  step('test-chaos', 15, 'pnpm e2e chaos --faults 30'),
  ...divided('test-drbd-rare', 10, 'pnpm e2e drbd', Object.keys(RARE_FAULTS), 4),
  ...divided('test-drbd-witness', 12, 'pnpm e2e drbd-witness', Object.keys(WITNESS_FAULTS), 2),
  step('test-drbd-adoption', 30, 'pnpm e2e drbd-adoption'),
  ...Object.entries({
    '12-fenced': 'NYX_TEST_RELEASE=bookworm NYX_TEST_FAULTS=1',
    '12-unfenced': 'NYX_TEST_RELEASE=bookworm NYX_TEST_UNFENCED=1',
    '13-unfenced': 'NYX_TEST_UNFENCED=1',
  }).map(([name, variables]) => step(`adoption-debian-${name}`, 8, `${variables} pnpm e2e adoption`)),
  step('compare-pacemaker', 15, 'pnpm compare pacemaker'),
  step('fuzz-scheduler', 2, 'pnpm fuzz scheduler'),
  step('fuzz-membership', 2, 'pnpm fuzz membership'),
  ...BENCHMARKS,
  step('test-hypervisor', 5, 'pnpm e2e hypervisor'),
  step('test-migration', 15, 'pnpm e2e migration'),
  // With CI set, the deadlines are too short for an emulated machine.
  step('test-watchdog', 30, 'CI= pnpm e2e watchdog'),
  step('soak-membership', 10, 'pnpm soak membership --minutes 10 --nodes 3'),
  step('soak-stress', 10, 'pnpm soak stress --minutes 10'),
  step('mutate', 60, 'pnpm mutate'),
  step('soak-cluster', 125, 'pnpm soak cluster --minutes 120'),
];

/** True if `prefix` is the name of the step, or its first words. */
export const isSelectedBy = ({ name }: Step, prefix: string): boolean => `${name}-`.startsWith(`${prefix}-`);
