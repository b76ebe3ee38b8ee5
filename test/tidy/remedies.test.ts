/** Checks that a message states its condition before it suggests a command that destroys data or overrides a check. */
import { expect, test } from 'vitest';
import { repositoryFiles } from './repository.ts';

const DESTRUCTIVE =
  /\brm -r|\bmv [$/]|\$\{RESET_NODE_COMMAND|wipefs --all|drbdadm (create-md|invalidate)|--discard-my-data|[Aa]dd --(force|overwrite|alone|skip-checks)|run: nyxctl recover --confirm/;
const CONDITION = /\b(if|before|verify|verified)\b/i;

/** Reads from the start of the line's first string, so that an `if` statement is not taken for a condition. */
function lacksCondition(line: string): boolean {
  const [text = ''] = /['"`].*/.exec(line) ?? [];
  const found = DESTRUCTIVE.exec(text);
  return found !== null && !CONDITION.test(text.slice(0, found.index));
}

test.each([
  ["remedy: 'Choose another file, or add --force if it is not needed.'", true],
  ["if (isLost) print('Run: drbdadm create-md data');", true],
  ["remedy: 'If the file is not needed, add --force.'", false],
])('judges whether %s lacks a condition', (line, expected) => {
  expect(lacksCondition(line)).toBe(expected);
});

test('every destructive remedy states its condition first', () => {
  const unconditional = repositoryFiles()
    .filter(({ path }) => /^packages\/\w+\/src\/.*(?<!\.test)\.tsx?$/.test(path))
    .flatMap(({ path, text }) =>
      text
        .split('\n')
        .flatMap((line, index) =>
          !/^\s*(\/[/*]|\*|export const RESET_NODE_COMMAND)/.test(line) && lacksCondition(line)
            ? `${path}:${index + 1}`
            : [],
        ),
    );
  expect(unconditional).toEqual([]);
});
