import { readFileSync, writeFileSync } from 'node:fs';
import { afterEach, describe, expect, it } from 'vitest';
import { GROUP, document as twoNodes } from '../core/two-nodes.ts';
import { ManagerBed, reached } from './managers-on-rings.ts';

/** The simulated fence devices act at once. Without `power_timeout`, the first failover would wait 20 s for them. */
const document = (): string => twoNodes().replaceAll('targets:', 'parameters: { power_timeout: 1 }, targets:');

const beds: ManagerBed[] = [];

afterEach(async () => {
  for (const bed of beds.splice(0)) await bed.close();
});

const settled = (bed: ManagerBed): boolean =>
  [...bed.nodes.values()].every((node) => node.ring === null || node.manager?.status().settled === true);

async function started(): Promise<ManagerBed> {
  const bed = new ManagerBed(['alpha', 'beta'], document());
  beds.push(bed);
  await Promise.all([bed.boot('alpha'), bed.boot('beta')]);
  await reached(
    () => settled(bed) && GROUP.every((resource) => bed.placesOf(resource).length === 1),
    () => bed.describe(),
  );
  return bed;
}

const runsOn = (bed: ManagerBed, name: string): boolean =>
  GROUP.every((resource) => bed.placesOf(resource).join() === name);

describe('managers on real rings', () => {
  it('create the cluster, run the group on one node, and fail it over after fencing a dead node', async () => {
    const bed = await started();
    expect(runsOn(bed, 'alpha')).toBe(true);
    await bed.kill('alpha');
    await reached(
      () => runsOn(bed, 'beta') && settled(bed),
      () => bed.describe(),
    );
    expect(bed.fenced).toEqual(['alpha']);
    const lost = bed
      .manager('beta')
      .eventsAfter(0)
      .findLast((entry) => entry.kind === 'node-lost');
    expect(lost?.data.silentMs).toBeGreaterThan(0);
    await bed.boot('alpha');
    await reached(
      () =>
        bed
          .manager('alpha')
          .status()
          .nodes.every((node) => node.state === 'online') && settled(bed),
      () => bed.describe(),
    );
    expect(runsOn(bed, 'beta')).toBe(true);
  });

  it('a killed manager restarts and adopts the running resources without disturbing them', async () => {
    const bed = await started();
    const before = bed.node('alpha').executor.requests.length;
    await bed.killManager('alpha');
    expect(before).toBeGreaterThan(0);
    await bed.startManager('alpha');
    await reached(
      () => settled(bed) && bed.manager('alpha').status().manager.state === 'member',
      () => bed.describe(),
    );
    expect(runsOn(bed, 'alpha')).toBe(true);
    expect(bed.node('alpha').executor.requests.map((request) => request.action)).not.toContain('start');
    expect(bed.manager('beta').status().dc).toBe('beta');
  });

  it('any member accepts a command and reports which resources moved', async () => {
    const bed = await started();
    const command = { type: 'standby' as const, nodes: ['alpha'], stopServices: false };
    const acceptance = await bed.manager('beta').submit(command);
    expect(acceptance.version).toBe(2);
    const outcome = await bed.manager('beta').settle(command, acceptance, 20_000);
    expect(outcome.settled).toBe(true);
    expect(outcome.moved.map((move) => `${move.resource} ${move.from} ${move.to}`)).toEqual(
      GROUP.map((resource) => `${resource} alpha beta`),
    );
    await expect(bed.manager('alpha').submit({ type: 'fence', node: 'beta', confirm: 'alpha' })).rejects.toMatchObject({
      code: 'NYX_CLUSTER_CONFIRMATION',
    });
  });

  it('any member answers why, why-not and what-if queries without changing the cluster', async () => {
    const bed = await started();
    const [resource = ''] = GROUP;
    await bed.manager('alpha').submit({ type: 'standby', nodes: ['alpha'], stopServices: false });
    await reached(
      () => runsOn(bed, 'beta') && settled(bed),
      () => bed.describe(),
    );
    const before = bed.manager('beta').status().lastEvent;
    const { reasons, assigned } = await bed.manager('beta').whyNot(resource, 'alpha', null, 'a test');
    expect(assigned).toBe(false);
    expect(reasons.map(({ sentence }) => sentence)).toEqual(['alpha is in standby']);
    expect((await bed.manager('alpha').why(resource, 'a test')).sentence).toBe(
      `${resource} runs on beta, and cannot fail over to any other node`,
    );
    const { differences } = await bed.manager('beta').whatIf(['node alpha unstandby', 'node beta standby'], 'a test');
    expect(differences).toMatchObject([{ before: 'on beta', after: 'on alpha' }]);
    await expect(bed.manager('beta').why('nothing', 'a test')).rejects.toMatchObject({
      code: 'NYX_CLUSTER_UNKNOWN_RESOURCE',
    });
    expect(bed.manager('beta').status().lastEvent).toBe(before);
  });

  it('local files follow the current configuration, and an edited file causes a warning until it matches', async () => {
    const bed = await started();
    const own = `${document()}\ndefaults: { stickiness: 3 }\n`;
    const commented = `# mine\n${document()}`;
    writeFileSync(bed.fileOf('alpha'), own);
    writeFileSync(bed.fileOf('beta'), commented);
    const changed = `${document()}\ndefaults: { stickiness: 7 }\n`;
    await bed.manager('alpha').submit({ type: 'configure', document: changed, origin: 'a test' });
    const warned = (): readonly string[] =>
      ['alpha', 'beta'].filter((name) =>
        bed
          .manager('alpha')
          .status()
          .verdict.problems.some(
            ({ code, summary }) => code === 'NYX_CLUSTER_FILE_DIFFERS' && summary.startsWith(bed.fileOf(name)),
          ),
      );
    // Wait until only alpha, whose file has a real edit, has a warning. Beta's file is updated automatically and must
    // not cause one.
    await reached(
      () => warned().join() === 'alpha' && readFileSync(bed.fileOf('beta'), 'utf8') === changed,
      () => bed.describe(),
      50_000,
    );
    expect(readFileSync(`${bed.fileOf('beta')}.before`, 'utf8')).toBe(commented);
    expect(readFileSync(bed.fileOf('alpha'), 'utf8')).toBe(own);
    writeFileSync(bed.fileOf('alpha'), `# the same\n${changed}`);
    await reached(
      () => warned().length === 0,
      () => bed.describe(),
      50_000,
    );
  });

  it('a join changes nothing while the ring of a peer must restart first', async () => {
    const bed = await started();
    const alpha = bed.manager('alpha');
    const pending = { code: 'NYX_CLUSTER_SETTINGS_PENDING', remedy: 'Restart nyxd on beta.' } as const;
    bed.manager('beta').reportProblems('test', [{ ...pending, message: 'timing is pending', nodes: ['beta'] }]);
    await reached(
      () => alpha.status().verdict.problems.some(({ code }) => code === pending.code),
      () => bed.describe(),
    );
    const joining = alpha.admit(
      { name: 'gamma', addresses: ['10.1.0.3/24', '10.2.0.3/24'] },
      { by: 'root', reason: '' },
    );
    await expect(joining).rejects.toMatchObject({ ...pending, remedy: expect.stringContaining(pending.remedy) });
    expect(alpha.status().configuration.version).toBe(1);
  });

  it('a node that shuts down gracefully moves its service first and is not fenced', async () => {
    const bed = await started();
    const { ended } = bed.manager('alpha');
    await bed.manager('alpha').submit({ type: 'leave', stopServices: false });
    expect((await ended).kind).toBe('left');
    const status = () => bed.manager('beta').status();
    await reached(
      () => runsOn(bed, 'beta') && status().settled && status().nodes[0]?.state === 'left',
      () => bed.describe(),
    );
    expect(bed.fenced).toEqual([]);
  });
});
