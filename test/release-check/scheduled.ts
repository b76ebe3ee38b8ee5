/** The scheduled checks: every test and benchmark that is not in the release gate. Each check is one hosted job. */
import { availableParallelism } from 'node:os';
import { RARE_FAULTS } from '../machines/disk-faults.ts';
import { WITNESS_FAULTS } from '../machines/witness-faults.ts';
import { ciSteps } from './ci-steps.ts';
import { type Step, step, suite } from './steps.ts';

export interface Check {
  /** Also the start of each step's name, so that it selects them. */
  readonly name: string;
  /** Completes "Run it after a change to". */
  readonly subject: string;
  readonly steps: readonly Step[];
}

export const DEFAULT_SOAK_MINUTES = 120;

const check = (name: string, subject: string, steps: readonly Step[]): Check => ({
  name,
  subject,
  steps: steps.map((each) => ({ ...each, name: `${name}-${each.name}` })),
});

/** Divides the arguments `words` between `count` steps, which take `minutes` each. */
const divided = (name: string, minutes: number, command: string, words: readonly string[], count: number): Step[] =>
  Array.from({ length: Math.min(count, words.length) }, (_, part) =>
    step(`${name}-${part + 1}`, minutes, [command, ...words.filter((_, at) => at % count === part)].join(' ')),
  );

/** The estimates for the simulations that take more than a minute. */
const SIMULATION_MINUTES: Readonly<Record<string, number>> = {
  'matrix-of-failures-first-half': 6,
  'matrix-of-failures-second-half': 6,
  'matrix-of-sick-hosts': 6,
  'table-of-procedures': 4,
  rings: 10,
  'every-fault-at-every-message-of-two-nodes': 4,
  clusters: 3,
  'matrix-of-interruptions': 5,
  advice: 2,
  'generated-shapes': 2,
  'generated-sites': 2,
};

function simulations(): readonly Check[] {
  const runs: Step[] = [];
  const mutants: Step[] = [];
  for (const { name, command } of ciSteps().filter((each) => each.command.startsWith('pnpm sim '))) {
    // CI runs two simulations at a time, but here each one has the machine to itself.
    const parallel = command.replace('pnpm sim ', `$&--jobs ${availableParallelism()} `);
    const [, runMutants, names] = /^(.* --mutants) (.*)/.exec(parallel) ?? [];
    const short = name.replace('simulator-', '');
    if (runMutants && names) mutants.push(...divided('simulator', 4, runMutants, names.split(' '), 10));
    else runs.push(step(short, SIMULATION_MINUTES[short] ?? 1, parallel));
  }
  return [
    check('simulator', 'the decisions of the ring, the manager or the scheduler', runs),
    check('builds', 'replicated code, its messages or its state', [step('pinned-commit', 12, 'pnpm compare build')]),
    check('mutants', "safety code, its tests or the simulator's checkers", [
      ...mutants,
      step('generated', 60, 'pnpm mutate'),
    ]),
  ];
}

const LIBVIRT = ['libvirt-daemon', 'libvirt-clients', 'openssh-server', 'qemu-system-x86'];

const FAULTS_OF_LARGE_DATABASE = 'killed-primary,primary-power-cut,switchover,stopped-apply,abandoned-primary';
const RELEASES = { 12: 'bookworm', 13: 'trixie' };

const recipeTests = (recipes: string, release: string, files: string): string =>
  `NYX_TEST_RECIPE=${recipes} NYX_TEST_RELEASE=${release} pnpm test slow ${files}`;

/** The matrix of one database has about 90 faults for each protection, so each release needs a job of its own. */
const databaseChecks = (database: string): readonly Check[] =>
  Object.entries(RELEASES).map(([number, release]) => {
    const matrix = recipeTests(database, release, 'recipes.test');
    return check(`${database}-${number}`, "that database's driver or recipe, or the rule for two copies", [
      step('devices', 55, `NYX_TEST_PROTECTION=devices ${matrix}`),
      step('witness', 90, `NYX_TEST_PROTECTION=witness ${matrix}`),
      step('large', 10, `NYX_TEST_DATABASE_MB=1000 NYX_TEST_FAULTS=${FAULTS_OF_LARGE_DATABASE} ${matrix}`),
      step('upgrade', 10, recipeTests(database, release, 'database-upgrade.test')),
    ]);
  });

const FEATURES: readonly Check[] = [
  check('ring', 'membership, links or timing', [
    step('fuzz', 2, 'pnpm fuzz membership'),
    step('faults', 10, 'pnpm soak membership --minutes 10 --nodes 3'),
    step('stress', 10, 'pnpm soak stress --minutes 10'),
  ]),
  check('scheduler', 'placement, ordering or recovery', [
    step('fuzz', 3, 'pnpm fuzz scheduler'),
    step('plans', 2, 'pnpm compare plans'),
    step('pacemaker', 15, 'pnpm compare pacemaker'),
  ]),
  check('drbd', 'the support for DRBD, promotion or fencing', [
    ...divided('rare', 10, 'pnpm e2e drbd', Object.keys(RARE_FAULTS), 4),
    step('guide', 30, 'pnpm e2e drbd-guide'),
  ]),
  check('witness', 'the witness, its stores or self-fencing', [
    step('faults', 15, 'pnpm e2e witness'),
    ...divided('drbd', 12, 'pnpm e2e drbd-witness', Object.keys(WITNESS_FAULTS), 2),
  ]),
  check('watchdog', 'the watchdog device or the systemd units', [
    {
      // With CI set, the deadlines are too short for an emulated machine.
      ...step('device', 30, 'CI= pnpm e2e watchdog'),
      packages: ['qemu-system-x86', 'qemu-utils', 'debootstrap', 'cpio', 'busybox-static'],
    },
    { ...step('drivers', 10, 'pnpm e2e watchdog-drivers'), packages: ['qemu-system-x86', 'cpio', 'busybox-static'] },
  ]),
  check('libvirt', 'fence agents or live migration', [
    { ...step('fencing', 5, 'pnpm e2e hypervisor'), packages: LIBVIRT },
    { ...step('migration', 15, 'pnpm e2e migration'), packages: LIBVIRT },
  ]),
  check('adoption', 'the import or the handover from Pacemaker', [
    // The gate runs Debian 13 with fencing.
    step('debian-13-unfenced', 8, 'NYX_TEST_UNFENCED=1 pnpm e2e adoption'),
    step('debian-12-fenced', 8, 'NYX_TEST_RELEASE=bookworm NYX_TEST_FAULTS=1 pnpm e2e adoption'),
    step('debian-12-unfenced', 8, 'NYX_TEST_RELEASE=bookworm NYX_TEST_UNFENCED=1 pnpm e2e adoption'),
    step('drbd', 30, 'pnpm e2e drbd-adoption'),
  ]),
  check(
    'recipes',
    'a recipe, or the programs that agents call',
    Object.values(RELEASES).map((release) =>
      step(
        release,
        20,
        recipeTests('docker,scheduled-job,nfs,warm-standby', release, 'recipes.test apache-recipe.test'),
      ),
    ),
  ),
  ...['postgresql', 'mariadb', 'redis'].flatMap(databaseChecks),
  check('ansible', 'the Ansible role, or the commands and JSON that it uses', [
    step('role', 10, 'pnpm e2e ansible'),
    step('debian-13', 10, 'NYX_TEST_CONTROL=trixie pnpm e2e ansible'),
  ]),
  check('containers', 'the container image, or the start and restart of a node', [
    step('guide', 5, 'pnpm e2e containers'),
    step('chaos', 15, 'pnpm e2e chaos --faults 30'),
  ]),
];

const FRESH_CLONE = 'test/release-check/fresh-clone.sh';

const DELIVERY: readonly Check[] = [
  check('release', 'the release command, the packaging or the major version of Node.js', [
    {
      ...step('repository', 20, 'pnpm e2e release'),
      packages: ['aptly', 'gnupg', 'libatomic1-arm64-cross', 'libstdc++6-arm64-cross', 'qemu-user'],
    },
    suite(step('conda-node', 8, 'test/release-check/on-conda-node.sh --mode quick')),
  ]),
  check('readme', "the README's commands, the demo, the lab or the development tools", [
    step('demo', 1, 'pnpm demo --once --json'),
    // The gate runs the whole quick suite on Debian 12, and the next step runs it without the optional software.
    step(
      'debian-12',
      7,
      `${FRESH_CLONE} bookworm 'npx -y pnpm@12 demo; npx -y pnpm@12 test test/namespaces/failover/failover.test.ts'`,
    ),
    { ...step('debian-13', 15, `${FRESH_CLONE} trixie`), maySkip: /./ },
  ]),
];

/** The short forms only show that each benchmark works. Their figures are not for publication. */
const BENCHMARKS = check('bench', 'the benchmarks, or code that affects speed or memory', [
  step('failover-lab', 4, 'pnpm bench failover --runs 1 --only nyx-default,keepalived,pacemaker-default,ipmi'),
  step('failover-drbd', 8, 'pnpm bench failover --runs 1 --only drbd --events failover'),
  step('faults', 3, 'pnpm bench faults frozen dead-with-pdu witness-dead-bmc witness-measured witness-quorum'),
  step('databases', 8, 'pnpm bench databases --runs 1 --only postgresql,patroni'),
  step('sick-hosts', 9, 'pnpm bench faults sick --nyx'),
  step('flood', 1, 'pnpm bench flood --seconds 10'),
  step('hostile', 1, 'pnpm bench hostile --seconds 10'),
  step('cost', 1, 'pnpm bench cost --seconds 5 --warm-up 5'),
  step('scale-nodes', 1, 'pnpm bench scale --nodes 5'),
  step('scale-resources', 1, 'pnpm bench scale --resources 10'),
  step('commands', 3, 'pnpm bench commands --resources 10 --runs 1'),
  step('membership', 5, 'pnpm bench membership --quick --deaths 1 --seconds 5 --nodes 2,3 --bytes 1024'),
  step('scheduler', 1, 'pnpm bench scheduler --only 4x125'),
]);

/** The soak's length is in the name of its step, so that a short run does not count as a long one. */
export const scheduledChecks = (soakMinutes = DEFAULT_SOAK_MINUTES): readonly Check[] => [
  ...simulations(),
  ...FEATURES,
  ...DELIVERY,
  BENCHMARKS,
  check('soak', 'anything that a daemon keeps in memory or on disk', [
    step(`${soakMinutes}-minutes`, soakMinutes + 5, `pnpm soak cluster --minutes ${soakMinutes}`),
  ]),
];
