/** Checks the model in `witness.pml` with spin. See `docs/internals/crm/witness.md`. */
import { execFile } from 'node:child_process';
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { findProgram } from '../../tools/lab/packages.ts';

/** For each set of parts, the switches that must make an assertion fail. */
const CONFIGURATIONS: Readonly<Record<string, readonly string[]>> = {
  'TWO_STEPS LATE_SWAPS CASTING_VOTE RECORD_LOSS RECOVER': [
    'BREAK_READ_GRANTS',
    'BREAK_IGNORE_MEMBERS',
    'BREAK_WIN_OUTLIVES_EPOCH',
    'BREAK_TRUST_UNUSABLE',
    'BREAK_COMMIT_WITHOUT_WIN',
    'BREAK_OFF_GRANTS',
    'BREAK_IGNORE_VOTE',
    'BREAK_VOTE_SURVIVES_BOOT',
    'BREAK_NEW_TERMS_AT_ONCE',
    'BREAK_OLD_TERMS_UNTIL_DONE',
    'BREAK_ONE_CONFIRMATION',
    'BREAK_CONFIRM_UNWRITTEN',
    'BREAK_SWAP_BEFORE_CHANGE',
    'BREAK_READ_AFTER_CHANGE',
    'BREAK_BOOT_AFTER_RECOVER',
    'REACH_VOTE_WITHOUT_RECORD',
    'REACH_WIN_FROM_DISK',
    'REACH_LOSER_NAMED_AGAIN',
    'REACH_RECOVER_OF_LOSER',
    'REACH_LATE_SWAP',
  ],
  'TWO_STEPS LATE_SWAPS CASTING_VOTE FENCING RECOVER': [
    'BREAK_VOTE_WITHOUT_WITNESS',
    'BREAK_SURVIVOR_DROPS_FENCING',
    'REACH_FENCING_FALLBACK',
  ],
  'TWO_STEPS LATE_SWAPS CASTING_VOTE FENCING RECOVER SICK_DISKS': [
    'BREAK_WIN_REPLACES_FENCING',
    'BREAK_FENCING_REPLACES_WIN',
    'BREAK_BOTH_TERMS_FROM_DISK',
    'BREAK_WITHDRAW_LATER',
    'BREAK_RESIGN_UNRECORDED',
    'BREAK_RESIGN_CONFIRMED_VOTE',
    'REACH_WIN_AND_FENCING',
    'REACH_VOTE_LEAVES_SICK_NODE',
  ],
  'TWO_STEPS WATCHDOG SICK_DISKS': ['BREAK_RESIGN_WITH_PROMISE'],
  'TWO_STEPS WATCHDOG FENCING': [],
  'TWO_STEPS SECOND_WITNESS RECOVER': ['BREAK_OVERWRITE_ONE_WITNESS', 'REACH_WIN_AT_SECOND_WITNESS'],
  'TWO_STEPS WATCHDOG': [
    'BREAK_DISARM_WHILE_RUNNING',
    'BREAK_DISARM_ON_RESTART',
    'BREAK_DISARM_UNREPORTED',
    'BREAK_START_UNARMED',
    'BREAK_RESTART_WITHOUT_WIN',
    'BREAK_SHORT_WAIT',
    'BREAK_KEEP_REPORTS',
    'REACH_LOSER_NOT_RESET',
    'REACH_TAKEOVER_WITHOUT_DEVICE',
  ],
  'WATCHDOG TAKEOVER CASTING_VOTE RECOVER': [
    'BREAK_TRUST_OLD_FENCING',
    'BREAK_RECOVER_KEEPS_PROMISE',
    'BREAK_VOTE_TAKES_OVER',
    'REACH_HANDOVER',
  ],
  'TWO_STEPS LATE_SWAPS CASTING_VOTE RECOVER REPLACEMENT': [
    'BREAK_RECORD_NAMES_NODES',
    'BREAK_REPLACE_UNRECORDED',
    'REACH_NEW_HOST_WINS',
  ],
  'TWO_STEPS GENERATIONS': ['BREAK_IGNORE_FLOOR', 'BREAK_FLOOR_UNSTORED', 'BREAK_MERGE_FORGETS_GENERATION'],
  'DRBD LATE_SWAPS CASTING_VOTE FENCING RECOVER': [
    'BREAK_IGNORE_CLAIM',
    'BREAK_CLAIM_UNWRITTEN',
    'BREAK_WRITE_BEFORE_CLAIM',
    'BREAK_RELEASE_EARLY',
    'REACH_WINNER_WRITES',
  ],
};

const run = promisify(execFile);
const declarations = await readFile(join(import.meta.dirname, 'switches.pml'), 'utf8');
const switches: readonly string[] = declarations.match(/(?<=^hidden byte )\w+/gm) ?? [];
const missing = ['spin', 'gcc'].filter((program) => findProgram(program) === null);
if (missing.length > 0) process.stderr.write(`the witness model is skipped: install ${missing.join(' and ')}\n`);

describe.skipIf(missing.length > 0)('the witness model', () => {
  let cwd: string;

  beforeAll(async () => {
    cwd = await mkdtemp(join(tmpdir(), 'nyx-model-'));
    await cp(import.meta.dirname, cwd, { recursive: true });
    await run('spin', ['-a', 'witness.pml'], { cwd });
    // Compiling takes longer than most searches, so one verifier reads all switches from its environment.
    const initializer = new RegExp(`\\b(${switches.join('|')}) = 0;`, 'g');
    const source = await readFile(join(cwd, 'pan.c'), 'utf8');
    expect(source.match(initializer)).toHaveLength(switches.length);
    await writeFile(join(cwd, 'pan.c'), source.replace(initializer, '$1 = getenv("$1") != NULL;'));
    await run('gcc', '-w -O1 -DSAFETY -DNOREDUCE -DNOFAIR -DNOCOMP -DMEMLIM=900 -o pan pan.c'.split(' '), { cwd });
  });

  afterAll(() => rm(cwd, { recursive: true }));

  async function search(enabled: string): Promise<string> {
    const env = Object.fromEntries(enabled.split(' ').map((name) => [name, '1']));
    // With -b, reaching the depth limit is an error.
    return (await run('./pan', ['-n', '-b', '-w20', '-m500000'], { cwd, env })).stdout;
  }

  it('has a test for every switch', () => {
    const used = Object.entries(CONFIGURATIONS).flatMap(([parts, failing]) => [...parts.split(' '), ...failing]);
    expect(new Set(used)).toEqual(new Set(switches));
  });

  describe.each(Object.entries(CONFIGURATIONS))('with %s', (parts, failing) => {
    it('is safe in every reachable state', async () => {
      const output = await search(parts);
      expect(output).toContain('errors: 0');
      expect(output).not.toMatch(/not completed|too small|MEMLIM|out of memory/);
    });

    it.each(failing)('has a counterexample for %s', async (name) => {
      const property = name.startsWith('REACH')
        ? 'unreached'
        : 'oneSurvivor|noLostChange|runsOnce|noStaleData|oldDiskLoses|currentDiskCounts';
      expect(await search(`${parts} ${name}`)).toMatch(new RegExp(`assertion violated (${property}) `));
    });
  });
});
