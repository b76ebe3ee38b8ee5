import { expect, it } from 'vitest';
import { COMMAND_HINTS } from './command-hints.ts';
import { findCommand } from './command-line.ts';

it.each([...COMMAND_HINTS])('answers "%s" by suggesting "%s"', (foreign, own) => {
  expect(() => findCommand(foreign.split(' '))).toThrow(
    expect.objectContaining({ offer: `Did you mean nyxctl ${own}?` }),
  );
});

it('suggests only commands that exist', () => {
  for (const own of new Set(COMMAND_HINTS.values()))
    if (own !== '--version') expect(findCommand(own.split(' ')), own).not.toBeNull();
});
