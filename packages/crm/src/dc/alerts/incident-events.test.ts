import { expect, test } from 'vitest';
import type { ServiceIncident } from '../../replicated/state/incidents.ts';
import { messageOf } from '../../reporting/catalog.ts';
import { backEntry } from './incident-events.ts';

const incident = (subject: string): ServiceIncident => ({
  subject,
  lastHealthyMs: 1000,
  notedMs: 3000,
  endedMs: 8000,
  node: 'alpha',
  causeSeq: null,
  isSudden: true,
  isUncertain: false,
  isAlerted: true,
  isAlertedOutsidePrimary: false,
});
const there = new Map([
  ['web', { is: 'up', node: 'beta' } as const],
  ['mail', { is: 'up', node: 'beta' } as const],
]);

function back(...input: Parameters<typeof backEntry>) {
  const { event, data } = backEntry(...input);
  return { message: messageOf(event), data };
}

test('reports measured downtime if available, and otherwise labels it as an estimate', () => {
  const measured = ({ subject }: ServiceIncident): number | null => (subject === 'web' ? 4000 : null);
  expect(back([incident('web')], there, measured)).toMatchObject({
    message: 'web is running again on beta. Clients got no response for 4 s.',
    data: { awayMs: 4000, estimated: false },
  });
  expect(back([incident('web'), incident('mail')], there, measured)).toMatchObject({
    message: 'web and mail are running again on beta. Estimated downtime: about 7 s.',
    data: { awayMs: 7000, estimated: true },
  });
});

test('does not round a fraction of a second up to a whole second', () => {
  const short = [{ ...incident('web'), endedMs: 1340 }];
  expect(back(short, there, () => null).message).toContain('Estimated downtime: less than a second.');
  expect(back(short, there, () => 340).message).toContain('no response for less than a second.');
});
