import type { AlertDelivery, AlertPayload } from '@nyx/agents/contract';
import type { AlertConfiguration } from '@nyx/config';
import { silentLog } from '@nyx/foundation';
import { beforeEach, expect, test, vi } from 'vitest';
import { Alerts, type AlertsOptions } from '../../src/io/alerts.ts';

const NEWS: AlertPayload = {
  cluster: 'nyx',
  kind: 'failure',
  seq: 7,
  at: '2030-01-31T18:00:00Z',
  text: 'web failed on alpha',
  node: 'alpha',
  nodeId: 1,
  resource: 'web',
  data: {},
};
const DEADLINE = { timeout: 30_000 };

let webhook: string;
/** The alerts that arrived at the only recipient address that works in this test. */
let arrived: AlertDelivery[];
let errors: (string | null)[];
let delivered: string[];

beforeEach(() => {
  webhook = 'https://wrong.example.org';
  arrived = [];
  errors = [];
  delivered = [];
});

const configured = (): readonly AlertConfiguration[] => [
  { id: 'chat', receiver: { to: 'webhook', webhook: { secret: 'chat' } }, events: ['failure'], timeoutMs: 5000 },
];

const open = (changes: Partial<AlertsOptions> = {}): Alerts =>
  new Alerts({
    sender: {
      async send(delivery) {
        if (!JSON.stringify(delivery.address).includes('https://right'))
          return { delivered: false, reason: 'no response' };
        arrived.push(delivery);
        return { delivered: true };
      },
    },
    resolveSecret: () => webhook,
    configured,
    onDelivered: (alert, seq) => delivered.push(`${alert} ${seq}`),
    onDeliveryError: (reason) => errors.push(reason),
    wallClock: { epochMs: () => Date.now() },
    log: silentLog,
    ...changes,
  });

const pending = { alert: 'chat', atMs: Date.now(), payload: NEWS };

test('delivers a pending alert once the address is corrected, and clears the error', async () => {
  const alerts = open();
  alerts.setPending([pending]);
  await vi.waitFor(() => expect(errors).toEqual(['an alert to chat: no response']), DEADLINE);
  expect(delivered).toEqual([]);
  webhook = 'https://right.example.org';
  await vi.waitFor(() => expect(arrived).toMatchObject([{ payload: NEWS, timeoutMs: 5000 }]), DEADLINE);
  await vi.waitFor(() => expect([errors.at(-1), delivered]).toEqual([null, ['chat 7']]), DEADLINE);
  alerts.close();
});

test("clears this node's delivery error when another node takes over the alert", async () => {
  const alerts = open();
  alerts.setPending([pending]);
  await vi.waitFor(() => expect(errors).toHaveLength(1), DEADLINE);
  alerts.setPending([]);
  await vi.waitFor(() => expect(errors.at(-1)).toBeNull(), DEADLINE);
  alerts.close();
});

const hang = () => new Promise<never>(() => {});

test.each([
  ['its secret could not be read in time', { resolveSecret: hang }],
  ['the delivery did not finish in time', { sender: { send: hang } }],
])('gives up an attempt if %s', async (reason, hung) => {
  const alerts = open({ ...hung, configured: () => configured().map((each) => ({ ...each, timeoutMs: 10 })) });
  alerts.setPending([pending]);
  await vi.waitFor(() => expect(errors).toEqual([`an alert to chat: ${reason}`]), DEADLINE);
  alerts.close();
});
