/** Tests `nyxctl failover test` against a scripted cluster. A test in `test/namespaces` runs it on real nodes. */
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { statuses } from '@nyx/api/testing';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type NyxctlFixture, nyxctlFixture } from './nyxctl-fixture.ts';

let fixture: NyxctlFixture;
let page: Server;
let url: string;

beforeEach(async () => {
  fixture = nyxctlFixture();
  await fixture.startApi();
  page = createServer((_request, answer) => void answer.end('served'));
  await new Promise<void>((resolve) => page.listen(0, '127.0.0.1', resolve));
  url = `http://127.0.0.1:${(page.address() as AddressInfo).port}/`;
  fixture.service.show({ seenBy: 'nyx-secondary' });
});
afterEach(async () => {
  page.close();
  await fixture.remove();
});

const logTakeover = () => fixture.service.append('failover', 'moved', { data: { from: 'nyx-primary' } });

/** Makes the web server stop when the node is powered off, and return when the cluster has settled. */
function stopServerOnFencing(takesOver = true): void {
  const { port } = page.address() as AddressInfo;
  const { outcome } = fixture.service;
  fixture.service.settle = async () => {
    if (!page.listening) await new Promise<void>((resolve) => page.listen(port, '127.0.0.1', resolve));
    return outcome;
  };
  fixture.service.onCommand = ({ type }) => {
    if (type !== 'test-failover') return;
    page.close();
    page.closeAllConnections();
    fixture.service.append('fencing-succeeded', 'fenced', { node: 'nyx-primary', data: { durationMs: 1900 } });
    const data = { operation: 'start', durationMs: 2400 };
    fixture.service.append('operation-finished', 'started', { resource: 'res_nginx', data });
    if (takesOver) logTakeover();
  };
}

describe('failover test', () => {
  it('measures the downtime, names the slowest step, and records the result in the cluster', async () => {
    stopServerOnFencing();
    const { code, stdout } = await fixture.ask('failover', 'test', '--yes', '--ask', url);
    expect(stdout).toMatch(/^The service was unavailable to clients for /);
    expect(stdout).toContain('Slowest step: start of res_nginx, 2.4 s.');
    expect(stdout).toContain('nyx-primary is back online and ready to take over.');
    expect(code).toBe(0);
    const [asked, reported, ...others] = fixture.service.commands;
    expect([asked, others]).toEqual([{ type: 'test-failover', node: 'nyx-primary' }, []]);
    expect(reported).toMatchObject({ type: 'report-failover-test', node: 'nyx-primary', rejoined: true });
    expect(reported?.type === 'report-failover-test' && (reported.downtimeMs ?? 0) > 0).toBe(true);
  });

  const uncertainFrom = (node: string) =>
    fixture.service.show({ takeoverGaps: [{ node, resources: ['database'], why: 'no score', uncertain: true }] });

  it('tests an uncertain failover, and does not wait for it to become certain', async () => {
    uncertainFrom('nyx-primary');
    fixture.service.onCommand = () => {
      logTakeover();
      uncertainFrom('nyx-secondary');
    };
    expect(await fixture.ask('failover', 'test', '--yes', '--ask', url)).toMatchObject({ code: 0 });
  });

  it('passes an uncertain failover whose resources start only after the cluster has first settled', async () => {
    uncertainFrom('nyx-primary');
    fixture.service.onCommand = () => logTakeover();
    const blocked = [{ resource: 'res_nginx', why: 'no score', wasBefore: false }];
    fixture.service.settle = async () => ({ ...fixture.service.outcome, blocked });
    expect(await fixture.ask('failover', 'test', '--yes', '--ask', url)).toMatchObject({ code: 0 });
  });

  it('waits for a replica that had a promotion score before the test', async () => {
    fixture.service.onCommand = () => uncertainFrom('nyx-secondary');
    const { code } = await fixture.ask('failover', 'test', '--yes', '--ask', url, '--timeout', '1s');
    expect(fixture.service.commands[0]?.type).toBe('test-failover');
    expect(code).not.toBe(0);
  });

  it('refuses a cluster without fencing before it asks for a confirmation', async () => {
    fixture.service.show({ fencing: { ...fixture.service.status().fencing, enabled: false } });
    const { code, stderr } = await fixture.ask('failover', 'test');
    expect([code, stderr]).toEqual([4, expect.stringContaining('has no fencing')]);
  });

  it('does not record a test as passed if no other node took over', async () => {
    stopServerOnFencing(false);
    const { stdout } = await fixture.ask('failover', 'test', '--yes', '--ask', url);
    expect(stdout).toContain('No takeover was tested');
    expect(fixture.service.commands.map(({ type }) => type)).toEqual(['test-failover']);
  });

  it('fails if the service does not respond afterwards, even if the cluster has settled', async () => {
    stopServerOnFencing();
    fixture.service.settle = async () => fixture.service.outcome;
    const { code, stdout, stderr } = await fixture.ask('failover', 'test', '--yes', '--ask', url, '--timeout', '1s');
    expect([code, stdout, stderr]).toEqual([1, '', expect.stringContaining('has not responded since')]);
  });

  it('fails if a resource could not start on another node', async () => {
    const blocked = [
      { resource: 'mail', why: 'it is not installed', wasBefore: true },
      { resource: 'res_nginx', why: 'its start has failed', wasBefore: false },
    ];
    fixture.service.settle = async () => ({ ...fixture.service.outcome, blocked });
    const { code, stdout, stderr } = await fixture.ask('failover', 'test', '--yes', '--ask', url);
    expect([code, stdout, stderr]).toEqual([1, '', expect.stringContaining('res_nginx did not fail over')]);
    expect(fixture.service.commands.at(-1)).toMatchObject({ failure: expect.stringContaining('did not fail over') });
  });

  it('does not move back a service that has already moved with another one', async () => {
    const resources = statuses.healthyStatus().resources.map((each) => ({ ...each, group: null }));
    const moved = [{ resource: 'res_ip', from: 'nyx-secondary', to: 'nyx-primary', promotion: false, removed: false }];
    fixture.service.show({ resources });
    fixture.service.settle = async () => ({ ...fixture.service.outcome, moved });
    fixture.service.onCommand = ({ type }) => {
      logTakeover();
      const activeOn = [type === 'move' ? 'nyx-primary' : 'nyx-secondary'];
      fixture.service.show({ resources: resources.map((each) => ({ ...each, activeOn })) });
    };
    expect(await fixture.ask('failover', 'test', '--yes', '--both', '--ask', url)).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('Failover in the other direction, to nyx-primary, was not part of this test'),
    });
    expect(fixture.service.commands.map(({ type }) => type)).toEqual(['test-failover', 'report-failover-test', 'move']);
  });

  it('does nothing if the user declines or there is no terminal', async () => {
    const { code, stderr } = await fixture.answer([false], 'failover', 'test', '--ask', url);
    expect([code, stderr]).toEqual([1, expect.stringContaining('nyx-primary will be powered off')]);
    expect(await fixture.ask('failover', 'test', '--ask', url)).toMatchObject({ code: 2 });
    expect(fixture.service.commands).toEqual([]);
  });

  it.each([
    [
      'no other node can take over',
      { takeoverGaps: [{ node: 'nyx-primary', resources: ['web'], why: 'x', uncertain: false }] },
      'take over web: x',
    ],
    ['it is run on the node to be powered off', { seenBy: 'nyx-primary' }, 'Run it on nyx-secondary: nyxctl'],
    ['no service is running', { resources: [] }, 'no service is running'],
    [
      'the service is in maintenance',
      {
        resources: statuses
          .healthyStatus()
          .resources.map((resource) => ({ ...resource, state: 'maintenance' as const, activeOn: [] })),
      },
      'would not fail over in maintenance mode',
    ],
  ])('is refused if %s', async (_, change, words) => {
    fixture.service.show({ ...statuses.healthyStatus(), seenBy: 'nyx-secondary', ...change });
    const { code, stderr } = await fixture.ask('failover', 'test', '--yes', '--ask', url);
    expect([code, stderr]).toEqual([4, expect.stringContaining(words)]);
    expect(fixture.service.commands).toEqual([]);
  });

  it('is refused for a node without a service, whose loss would look like a fast failover', async () => {
    const { code, stderr } = await fixture.ask('failover', 'test', 'nyx-3', '--yes', '--ask', url);
    expect([code, stderr]).toEqual([4, expect.stringContaining('no service is running on nyx-3')]);
    expect(fixture.service.commands).toEqual([]);
  });

  it('is refused if the service URL does not respond beforehand', async () => {
    const { code, stderr } = await fixture.ask('failover', 'test', '--yes', '--ask', 'tcp://127.0.0.1:1');
    expect([code, stderr]).toEqual([4, expect.stringContaining('is not responding, so the downtime')]);
  });

  it('fails if the node could not be powered off, even though the service responds', async () => {
    fixture.service.onCommand = () =>
      void fixture.service.append('command', 'the test was aborted', { data: { endsFailoverTest: true } });
    const { code, stdout, stderr } = await fixture.ask('failover', 'test', '--yes', '--ask', url);
    expect([code, stdout, stderr]).toEqual([1, '', expect.stringContaining('the test was aborted')]);
  });
});
