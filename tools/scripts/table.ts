/** The package scripts that have subcommands, or that start a program without a help of its own. `run.ts` runs them. */

export interface Command {
  readonly summary: string;
  /** The arguments of `env`, in the root of the repository. The user's arguments are appended. */
  readonly words: readonly string[];
  /** What `--help` prints: the program's own help, the first comment of a file, or a text. */
  readonly help: 'own' | { readonly file: string } | { readonly text: string };
}

export interface Script {
  readonly summary: string;
  /** Runs when no subcommand is named. */
  readonly byDefault?: Command;
  /** The arguments that `byDefault` accepts. Without this list it accepts any. */
  readonly accepts?: readonly string[];
  readonly commands?: Readonly<Record<string, Command>>;
}

/** A program whose first comment describes its arguments. */
const program = (summary: string, file: string, ...nodeOptions: string[]): Command => ({
  summary,
  words: ['node', ...nodeOptions, file],
  help: { file },
});

const withOwnHelp = (summary: string, file: string): Command => ({ ...program(summary, file), help: 'own' });

const vitest = (summary: string, line: string): Command => ({
  summary,
  words: line.split(' '),
  help: { text: `Runs: ${line}\nFurther arguments go to Vitest, such as a part of a file's path, or -t NAME.` },
});

const shell = (summary: string, line: string): Script => ({
  summary,
  byDefault: { summary, words: ['sh', '-c', line], help: { text: `Runs: ${line}` } },
  accepts: [],
});

const LINT = 'biome check . && tsc -b && knip';

export const SCRIPTS: Readonly<Record<string, Script>> = {
  lint: shell('Check formatting, lint rules, types and unused code', LINT),
  check: shell("Lint, and check the repository's rules", `${LINT} && vitest run --project tidy`),
  test: {
    summary: 'Run a test suite',
    byDefault: vitest('The quick suite: unit tests, some simulations and a real failover', 'vitest run --mode quick'),
    commands: {
      simulated: vitest('Each feature in simulated clusters', 'vitest run --mode simulated'),
      slow: vitest('Real nodes, packages, the console and the model checker', 'vitest run --mode slow'),
      all: vitest('All three suites', 'vitest run'),
    },
  },
  e2e: {
    summary: 'Run an end-to-end test that goes beyond the suites, as root',
    commands: {
      drbd: program('The reference stack with DRBD and IPMI', 'test/machines/replicated-disk.ts'),
      'drbd-guide': program('The procedures of the DRBD guide', 'test/machines/drbd-guide.ts'),
      'drbd-witness': program('DRBD with a witness and softdog', 'test/machines/drbd-witness.ts'),
      'drbd-adoption': program('Adoption of a Pacemaker cluster with DRBD', 'test/machines/drbd-adoption.ts'),
      hypervisor: program('Fencing through libvirt', 'test/machines/hypervisor.ts'),
      migration: program('Live migration of a virtual machine', 'test/machines/live-migration.ts'),
      watchdog: program('A hardware watchdog with its kernel driver', 'test/machines/watchdog-device.ts'),
      'watchdog-drivers': program('The watchdog code with each emulated driver', 'test/machines/watchdog-drivers.ts'),
      chaos: program('Random faults in containers', 'test/chaos/chaos.ts'),
      containers: program('The commands of the guide to containers', 'test/chaos/exercise.ts'),
      adoption: vitest(
        'Adoption of a running Pacemaker cluster',
        'vitest run test/namespaces/operation/adoption.test.ts',
      ),
      ansible: vitest(
        'All tests of Ansible',
        'NYX_TEST_ANSIBLE=all vitest run test/namespaces/packaging/ansible.test.ts',
      ),
      witness: vitest(
        'All faults with a witness',
        'NYX_TEST_WITNESS=all vitest run test/namespaces/witness/witness.test.ts',
      ),
      release: {
        summary: 'Signed packages, their repository, and an upgrade',
        words: ['test/release/run'],
        help: { file: 'test/release/run' },
      },
    },
  },
  bench: {
    summary: 'Run a benchmark',
    commands: {
      failover: withOwnHelp('Failover times of Nyx and other products', 'tools/bench/failover.ts'),
      faults: program('Downtime after faults that are hard to detect', 'tools/bench/faults.ts'),
      databases: program('How long writes pause, beside Patroni', 'test/namespaces/bench/databases.ts'),
      cost: program('Idle CPU and memory', 'tools/bench/cost.ts'),
      scale: program('Many nodes, or many resources', 'tools/bench/scale.ts'),
      commands: program('Everyday commands and the console, beside pcs', 'tools/bench/commands.ts'),
      flood: withOwnHelp('A flood of packets', 'tools/bench/flood.ts'),
      hostile: withOwnHelp('Hostile clients of the API', 'tools/bench/hostile.ts'),
      membership: program('The ring and Corosync', 'packages/membership/bench/membership.ts'),
      scheduler: program('The scheduler and crm_simulate', 'packages/scheduler/tools/bench.ts'),
    },
  },
  soak: {
    summary: 'Run real nodes for a long time, as root',
    commands: {
      cluster: program('Random faults and operator commands', 'tools/soak/cluster/run.ts'),
      membership: program("The ring's delivery guarantees under faults", 'tools/soak/membership.ts'),
      stress: program('No false alarm under load and packet loss', 'tools/soak/stress.ts'),
    },
  },
  fuzz: {
    summary: 'Run a fuzzer',
    commands: {
      membership: program('A faulty ring member', 'packages/membership/tools/fuzz.ts', '--expose-gc'),
      scheduler: program('Random clusters, compared with crm_simulate', 'packages/scheduler/tools/fuzz/fuzz.ts'),
    },
  },
  compare: {
    summary: 'Compare this build with another implementation',
    commands: {
      build: withOwnHelp('Another commit, which must derive the same safety data', 'test/other-build/compare-build.ts'),
      plans: withOwnHelp("Another commit's scheduler, by outcomes and waits", 'test/other-build/compare-plans.ts'),
      pacemaker: withOwnHelp('Pacemaker, on real nodes', 'tools/compare/compare.ts'),
      conformance: withOwnHelp("The scheduler's conformance cases", 'packages/scheduler/tools/conformance.ts'),
    },
  },
  gen: {
    summary: 'Generate files',
    byDefault: program('References, diagrams and the stable baseline', 'packages/foundation/tools/generate.ts'),
    accepts: ['--check', '--reset'],
    commands: {
      messages: program('The keys of the Japanese catalog', 'test/tidy/update-messages.ts'),
      pictures: program("The console's screenshots", 'tools/generate/console-pictures.ts'),
      performance: program('Sections of the performance page', 'tools/generate/write-performance.ts'),
      recording: program('The files of a release, which later builds must open', 'test/recorded/record.ts'),
      'scheduler-cases': program('Recorded decisions of crm_simulate', 'packages/scheduler/tools/recorded/record.ts'),
    },
  },
};
