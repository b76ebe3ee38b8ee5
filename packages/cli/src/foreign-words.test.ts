import { expect, it } from 'vitest';
import { findCommand } from './command-line.ts';
import { OWN_WORDS } from './foreign-words.ts';

it.each([...OWN_WORDS])('whoever types %s is offered %s', (foreign, own) => {
  expect(() => findCommand(foreign.split(' '))).toThrow(
    expect.objectContaining({ offer: `Did you mean nyxctl ${own}?` }),
  );
});
