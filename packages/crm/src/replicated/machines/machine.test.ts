/** Tests which events the drivers of state machines report as unexpected. */
import { expect, test } from 'vitest';
import { createMachine } from 'xstate';
import { advance, reportingUnexpectedEvents, transitionTable } from './machine.ts';

const door = createMachine({
  id: 'door',
  initial: 'closed',
  meta: { KNOCK: 'Nothing moves.' },
  states: {
    closed: { id: 'closed', on: { OPEN: 'open' }, meta: { CLOSE: 'It is closed already.' } },
    open: { id: 'open', on: { CLOSE: 'closed' } },
  },
});
const next = transitionTable(door);

test.each([
  ['closed', 'OPEN', []],
  ['closed', 'CLOSE', []],
  ['open', 'KNOCK', []],
  ['open', 'OPEN', ['the door machine did not expect OPEN in the state "open"']],
])('%s + %s is reported only if it has no transition and is not listed as harmless', (value, type, expected) => {
  const reports: string[] = [];
  reportingUnexpectedEvents(reports, () => {
    advance(door, door.resolveState({ value }), { type });
    // The second result comes from the table.
    next(value, type);
    next(value, type);
  });
  next(value, type);
  expect(reports).toEqual([...expected, ...expected, ...expected]);
});
