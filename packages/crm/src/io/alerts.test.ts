import { readConfiguration } from '@nyx/config';
import { keepMessagesAsData, silentLog, t, translated } from '@nyx/foundation';
import { assert, expect, it, onTestFinished } from 'vitest';
import type { AlertPort } from '../ports.ts';
import { Alerts, deliverAlert } from './alerts.ts';

const DOCUMENT = `
cluster: shop
nodes: { alpha: { id: 1, links: [10.0.0.1] } }
fencing: unfenced
alerts:
  tokyo: { to: mail, recipients: [root], language: ja }
  london: { to: mail, recipients: [root] }
`;

it('gives each recipient its own language', async () => {
  onTestFinished(keepMessagesAsData());
  const read = readConfiguration(DOCUMENT, 'nyx.yaml');
  assert(read.ok, JSON.stringify(read));
  const texts: unknown[] = [];
  const sender: AlertPort = {
    async send({ payload, localize }) {
      texts.push(localize?.(() => translated(payload.text)));
      return { delivered: true };
    },
  };
  const text = t`This is a test alert sent by ${'root'} from ${'alpha'}. No action is needed.`;
  const event = { kind: 'test', seq: 0, at: '', node: null, nodeId: null, resource: null } as const;
  for (const alert of read.configuration.alerts)
    await deliverAlert({ sender, resolveSecret: async () => '' }, alert, { ...event, cluster: 'shop', text, data: {} });
  expect(texts).toEqual([
    'これは root が alpha から送信したテストアラートです。対応は不要です。',
    'This is a test alert sent by root from alpha. No action is needed.',
  ]);
});

it('reports an exception in the background as a delivery error, so that the process continues', async () => {
  const reported = Promise.withResolvers<string | null>();
  const alerts = new Alerts({
    sender: { send: async () => ({ delivered: true }) },
    resolveSecret: async () => '',
    configured: () => assert.fail('the list is damaged'),
    onDelivered: () => {},
    onDeliveryError: reported.resolve,
    wallClock: { epochMs: () => 0 },
    log: silentLog,
  });
  onTestFinished(() => alerts.close());
  alerts.setPending([]);
  expect(await reported.promise).toMatch(/a bug in Nyx.*the list is damaged/);
});
