/** Tests `nyxctl failover test` against a scripted cluster. A test in `test/namespaces` runs it on real nodes. */
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { statuses } from '@nyx/api/testing';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type NyxctlBed, nyxctlBed } from './nyxctl-bed.ts';

let bed: NyxctlBed;
let page: Server;
let url: string;

beforeEach(async () => {
  bed = nyxctlBed();
  await bed.startApi();
  page = createServer((_request, answer) => void answer.end('served'));
  await new Promise<void>((resolve) => page.listen(0, '127.0.0.1', resolve));
  url = `http://127.0.0.1:${(page.address() as AddressInfo).port}/`;
  bed.service.show({ seenBy: 'nyx-secondary' });
});
afterEach(async () => {
  page.close();
  await bed.remove();
});

/** Makes the web server stop when the node is powered off, and return when the cluster has settled. */
function dieOnRehearsal(): void {
  const { port } = page.address() as AddressInfo;
  const { outcome } = bed.service;
  bed.service.settle = async () => {
    if (!page.listening) await new Promise<void>((resolve) => page.listen(port, '127.0.0.1', resolve));
    return outcome;
  };
  bed.service.onCommand = ({ type }) => {
    if (type !== 'rehearse') return;
    page.close();
    page.closeAllConnections();
    bed.service.append('fencing-succeeded', 'isolated', { node: 'nyx-primary', data: { durationMs: 1900 } });
    const data = { operation: 'start', durationMs: 2400 };
    bed.service.append('operation-finished', 'started', { resource: 'res_nginx', data });
  };
}

describe('rehearse', () => {
  it('measures what clients see, names the slowest part, and has the cluster remember it', async () => {
    dieOnRehearsal();
    const { code, stdout } = await bed.ask('rehearse', '--yes', '--ask', url);
    expect(stdout).toMatch(/^Clients were without the service for /);
    expect(stdout).toContain('Slowest was the start of res_nginx, 2.4 s.');
    expect(stdout).toContain('nyx-primary is back and could take over again.');
    expect(code).toBe(0);
    const [asked, told, ...others] = bed.service.commands;
    expect([asked, others]).toEqual([{ type: 'rehearse', node: 'nyx-primary' }, []]);
    expect(told).toMatchObject({ type: 'report-rehearsal', node: 'nyx-primary', isBack: true });
    expect(told?.type === 'report-rehearsal' && (told.awayMs ?? 0) > 0).toBe(true);
  });

  it('fails where clients get no answer afterwards, whatever the cluster says', async () => {
    dieOnRehearsal();
    bed.service.settle = async () => bed.service.outcome;
    const { code, stdout, stderr } = await bed.ask('rehearse', '--yes', '--ask', url, '--timeout', '1s');
    expect([code, stdout, stderr]).toEqual([1, '', expect.stringContaining('does not answer since')]);
  });

  it('fails where something could not be started elsewhere', async () => {
    const blocked = [
      { resource: 'mail', why: 'it is not installed', wasBefore: true },
      { resource: 'res_nginx', why: 'its start has failed', wasBefore: false },
    ];
    bed.service.settle = async () => ({ ...bed.service.outcome, blocked });
    const { code, stdout, stderr } = await bed.ask('rehearse', '--yes', '--ask', url);
    expect([code, stdout, stderr]).toEqual([1, '', expect.stringContaining('res_nginx was not taken over')]);
    expect(bed.service.commands.at(-1)).toMatchObject({ failure: expect.stringContaining('was not taken over') });
  });

  it('does not move back what has come along with another service', async () => {
    const resources = statuses.healthyStatus().resources.map((each) => ({ ...each, group: null }));
    const moved = [
      { resource: 'res_ip', from: 'nyx-secondary', to: 'nyx-primary', isPromotion: false, isRemoved: false },
    ];
    bed.service.show({ resources });
    bed.service.settle = async () => ({ ...bed.service.outcome, moved });
    bed.service.onCommand = ({ type }) => {
      const activeOn = [type === 'move' ? 'nyx-primary' : 'nyx-secondary'];
      bed.service.show({ resources: resources.map((each) => ({ ...each, activeOn })) });
    };
    expect(await bed.ask('rehearse', '--yes', '--both', '--ask', url)).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('The other way round was not tried'),
    });
    expect(bed.service.commands.map(({ type }) => type)).toEqual(['rehearse', 'report-rehearsal', 'move']);
  });

  it('asks first, and does nothing where the answer is no or nobody is there', async () => {
    const { code, stderr } = await bed.answer([false], 'rehearse', '--ask', url);
    expect([code, stderr]).toEqual([1, expect.stringContaining('nyx-primary loses its power now')]);
    expect(await bed.ask('rehearse', '--ask', url)).toMatchObject({ code: 2 });
    expect(bed.service.commands).toEqual([]);
  });

  it.each([
    [
      'no other node could take over',
      { takeoverGaps: [{ node: 'nyx-primary', resources: ['web'], why: 'x' }] },
      'take web over: x',
    ],
    ['it is typed on the node itself', { seenBy: 'nyx-primary' }, 'On nyx-secondary: nyxctl'],
    ['nothing runs', { resources: [] }, 'no service runs'],
    [
      'the service is in maintenance',
      {
        resources: statuses
          .healthyStatus()
          .resources.map((resource) => ({ ...resource, state: 'maintenance' as const, activeOn: [] })),
      },
      'during the maintenance',
    ],
  ])('is refused where %s', async (_, change, words) => {
    bed.service.show({ ...statuses.healthyStatus(), seenBy: 'nyx-secondary', ...change });
    const { code, stderr } = await bed.ask('rehearse', '--yes', '--ask', url);
    expect([code, stderr]).toEqual([4, expect.stringContaining(words)]);
    expect(bed.service.commands).toEqual([]);
  });

  it('is refused for a node without a service, whose loss would pass for a quick failover', async () => {
    const { code, stderr } = await bed.ask('rehearse', 'nyx-3', '--yes', '--ask', url);
    expect([code, stderr]).toEqual([4, expect.stringContaining('no service runs on nyx-3')]);
    expect(bed.service.commands).toEqual([]);
  });

  it('is refused where what clients use does not answer before', async () => {
    const { code, stderr } = await bed.ask('rehearse', '--yes', '--ask', 'tcp://127.0.0.1:1');
    expect([code, stderr]).toEqual([4, expect.stringContaining('does not answer now')]);
  });

  it('fails where the node could not be switched off, although clients get their answers', async () => {
    bed.service.onCommand = () =>
      void bed.service.append('command', 'it is given up', { data: { endsRehearsal: true } });
    const { code, stdout, stderr } = await bed.ask('rehearse', '--yes', '--ask', url);
    expect([code, stdout, stderr]).toEqual([1, '', expect.stringContaining('it is given up')]);
  });
});
