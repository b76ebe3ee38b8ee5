/** `pnpm compare build`: runs simulated histories through the working tree and another commit, and compares their safety data. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { filesOf } from '../suites.ts';
import { checkOut, commitNamed, commitToCompare, exit, git, PIN_FILE, REPOSITORY } from './checkout.ts';
import { ADDITIONS_FILE, changesSinceRelease } from './schema-baseline.ts';

const HELP = `pnpm compare build [OPTION...] [COMMIT]: check that the working tree can share a cluster with COMMIT

Runs the simulated tests and fresh random clusters. The code of COMMIT gets every message too, and must derive the same
safety data. The default is the commit in test/other-build/pinned-commit.

  --from SEED   The first random seed (default: the current time)
  --part N/M    Run the Nth of M parts of the tests, and every test that has changed since COMMIT
  --accept      Compare nothing, and list the fields and messages that are new since the latest release
  --pin         Compare nothing, and make COMMIT the default (default: HEAD)

Exit status: 0 the builds agree, 1 they differ or a test fails, 2 usage error, 3 the pinned commit is missing.
`;

const ADVICE = `
If the builds differ, a cluster that has both would freeze.
- If the difference is not intended, undo it. The cause is in crm/src/replicated, or in code that it calls.
- Otherwise the change needs a feature level. See docs/internals/crm/feature-levels.md.`;

const SCENES = 'packages/simulator/test/replay/replay.test.ts';
/** Each gets fresh seeds, besides the fully random clusters. */
const SCENARIOS = ['witness', 'settings', 'shapes', 'recoveries', 'migrations'];
/** The second build makes every test slower. Each simulation has a limit in virtual time. */
const NO_TIMEOUTS = ['--testTimeout', '0', '--hookTimeout', '0'];
const SEEDS_PER_SCENARIO = 10;

function readOptions() {
  const flag = { type: 'boolean' } as const;
  const from = { type: 'string', default: String(Math.floor(Date.now() / 1000)) } as const;
  const options = { help: flag, accept: flag, pin: flag, from, part: { type: 'string', default: '1/1' } } as const;
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    return exit(2, `${error}\n\n${HELP}`);
  }
}

/**
 * Returns the test files of one part. Two tests make this build differ on purpose: one applies mutants, and one changes
 * how messages are stored. `cluster-scripts.test.ts` runs the scripts of the second with both builds.
 */
function testsFor(commit: string, part: number, parts: number): readonly string[] {
  const changed = [git('diff', '--name-only', commit), git('ls-files', '--others', '--exclude-standard')].join('\n');
  return filesOf('simulated')
    .filter((file) => !file.endsWith('/mutants.test.ts'))
    .filter((file, index) => index % parts === part - 1 || changed.includes(file))
    .filter((file) => !file.endsWith('/japanese.test.ts'));
}

function compareWith(commit: string, options: { readonly from: string; readonly part: string }): never {
  const [part = 0, parts = 0] = /^(\d+)\/(\d+)$/.exec(options.part)?.slice(1).map(Number) ?? [];
  if (part < 1 || part > parts) exit(2, `--part ${options.part} is not valid. Write it like 2/5.`);
  const checkout = checkOut(commit);
  const seeds = ['sim', '--cluster', '--from', options.from, '--seeds', String(Math.ceil(SEEDS_PER_SCENARIO / parts))];
  const commands = [
    [
      'vitest',
      'run',
      '--project',
      'simulator',
      '--bail',
      '1',
      ...NO_TIMEOUTS,
      SCENES,
      ...testsFor(commit, part, parts),
    ],
    seeds,
    ...SCENARIOS.map((scenario) => [...seeds, '--scenario', scenario]),
  ];
  const env = { ...process.env, NYX_SIM_OTHER_BUILD: checkout };
  for (const words of commands) {
    if (spawnSync('pnpm', ['--silent', ...words], { cwd: REPOSITORY, env, stdio: 'inherit' }).status !== 0)
      exit(1, `${ADVICE}\nTo repeat one test or seed, set NYX_SIM_OTHER_BUILD=${checkout}`);
  }
  return exit(0, `The working tree derives the same safety data as ${commit}.`);
}

function acceptAdditions(): void {
  const { breaks, additions } = changesSinceRelease();
  if (breaks.length > 0) exit(1, `Data of the latest release would become invalid. Undo this:\n${breaks.join('\n')}`);
  writeFileSync(ADDITIONS_FILE, additions);
}

const { values, positionals } = readOptions();
if (values.help) exit(0, HELP);
if (values.accept) acceptAdditions();
if (values.pin) writeFileSync(PIN_FILE, `${commitNamed(positionals[0] ?? 'HEAD')}\n`);
if (!values.accept && !values.pin) compareWith(commitToCompare(positionals[0]), values);
