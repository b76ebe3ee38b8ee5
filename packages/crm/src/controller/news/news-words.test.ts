import { expect, test } from 'vitest';
import type { Trouble } from '../state/troubles.ts';
import { backEntry } from './news-words.ts';

const trouble = (subject: string): Trouble => ({
  ...{ subject, wellMs: 1000, notedMs: 3000, overMs: 8000, node: 'alpha', causeSeq: null },
  ...{ isSudden: true, isUncertain: false, isTold: true, isToldApart: false },
});
const there = new Map([
  ['web', { is: 'there', node: 'beta' } as const],
  ['mail', { is: 'there', node: 'beta' } as const],
]);

test('how long clients were without a service is measured where they are asked for, and else an estimate that says so', () => {
  const measured = ({ subject }: Trouble): number | null => (subject === 'web' ? 4000 : null);
  expect(backEntry([trouble('web')], there, measured)).toMatchObject({
    message: 'web is back on beta. Clients got no answer for 4 seconds.',
    data: { awayMs: 4000, estimated: false },
  });
  expect(backEntry([trouble('web'), trouble('mail')], there, measured)).toMatchObject({
    message: 'web and mail are back on beta. Away for about 7 seconds (estimated).',
    data: { awayMs: 7000, estimated: true },
  });
});

test('a part of a second is not told as a whole one', () => {
  const short = [{ ...trouble('web'), overMs: 1340 }];
  expect(backEntry(short, there, () => null).message).toContain('Away for less than a second (estimated).');
  expect(backEntry(short, there, () => 340).message).toContain('no answer for less than a second.');
});
