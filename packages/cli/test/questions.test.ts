/**
 * Golden tests for `why` and `what-if`. Each golden file contains the commands run against one cluster and
 * their output. Review a changed file by reading it as an operator would.
 *
 * The scenarios in `questions/` define their own small clusters. Scenarios from real users are read from a directory
 * outside the repository, if `NYX_TEST_CASES` is set.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { externalCases } from '../../scheduler/tools/external-cases.ts';
import { runHere } from './nyxctl-fixture.ts';
import { QUESTIONS } from './questions/questions.ts';
import { smallCluster } from './questions/small-cluster.ts';

const cases = externalCases('cases/why') ?? '';

let directory: string;
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'nyx-questions-'));
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const fileName = (name: string): string => name.replaceAll(/[^a-z-]+/g, '-');

/** Runs the commands and returns a terminal transcript. Of the notes, it has those about constraints. */
async function conversation(path: string, asked: readonly (readonly string[])[]): Promise<string> {
  const answers: string[] = [];
  for (const argv of asked) {
    const { code, stdout, stderr } = await runHere(...argv, '--cib', path);
    expect(code).toBe(0);
    const suggested = /nyxctl what-if "(.*)" --cib/.exec(stdout)?.[1];
    if (suggested) expect(await runHere('what-if', suggested, '--cib', path)).toMatchObject({ code: 0 });
    const words = argv.map((word) => (/[ "]/.test(word) ? JSON.stringify(word) : word));
    const omissions = stderr.match(/^Line .*<rsc_.*\n/gm)?.join('') ?? '';
    answers.push(`$ nyxctl ${words.join(' ')}\n${omissions}${stdout.replaceAll(path, 'cib.xml')}`);
  }
  return answers.join('\n');
}

describe('small clusters', () => {
  it.each(Object.entries(QUESTIONS))('%s', async (name, { cluster, asked }) => {
    const path = join(directory, `${fileName(name)}.xml`);
    writeFileSync(path, smallCluster(cluster));
    await expect(await conversation(path, asked)).toMatchFileSnapshot(`golden/questions/${fileName(name)}.txt`);
  });
});

/** Extracts the commands from a case's README, without their `--cib` option. The cases use other names for two commands. */
const askedIn = (readme: string): readonly (readonly string[])[] =>
  [...readme.matchAll(/^ {4}nyxctl (.*) --cib cib\.xml$/gm)].map(([, line = '']) =>
    (
      line
        .replace(/^why-not/, 'why')
        .replace(/^simulate/, 'what-if')
        .match(/"[^"]*"|\S+/g) ?? []
    ).map((word) => word.replaceAll('"', '')),
  );

describe.skipIf(!cases)('real-world cases', () => {
  const names = cases ? readdirSync(cases) : [];
  const asked = names.map((name) => [name, askedIn(readFileSync(join(cases, name, 'README.md'), 'utf8'))] as const);
  it.each(asked.filter(([, lines]) => lines.length > 0))('%s', async (name, lines) => {
    const answers = await conversation(join(cases, name, 'cib.xml'), lines);
    await expect(answers).toMatchFileSnapshot(`golden/cases/${name}.txt`);
  });
});
