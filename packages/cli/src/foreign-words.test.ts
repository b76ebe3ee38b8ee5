import { expect, it } from 'vitest';
import { findCommand } from './command-line.ts';
import { COMMAND_HINTS } from './foreign-words.ts';

it.each([...COMMAND_HINTS])('answers "%s" by suggesting "%s"', (foreign, own) => {
  expect(() => findCommand(foreign.split(' '))).toThrow(
    expect.objectContaining({ offer: `Did you mean nyxctl ${own}?` }),
  );
});
