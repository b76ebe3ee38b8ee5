/**
 * DRBD's handlers: after a node writes without its peer, only that node can be promoted until the peer has resynced.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { document } from '../controller/two-nodes.ts';
import { reached } from '../io/managers-on-rings.ts';
import { ProgramBed } from './program-bed.ts';

const DISK = `  data:
    promotable: {}
    primitive: { agent: "ocf:linbit:drbd", parameters: { drbd_resource: r0 } }
`;

describe('a replicated disk that has lost its peer', () => {
  const bed = new ProgramBed(['alpha', 'beta'], document(DISK));
  const settled = (): Promise<void> =>
    reached(
      () => bed.manager('alpha').status().settled && bed.placesOf('data').length === 2,
      () => bed.describe(),
    );
  const promotions = (name: string): number =>
    bed.node(name).executor.requests.filter(({ action }) => action === 'promote').length;

  beforeAll(async () => {
    await Promise.all([bed.boot('alpha'), bed.boot('beta')]);
    await settled();
    bed.layOut();
    await bed.loadAdvisor('beta');
    await Promise.all([bed.listen('alpha'), bed.listen('beta')]);
  }, 60_000);

  afterAll(() => bed.close());

  it('is promoted on no other node, however fit that calls itself, until the other has caught up', async () => {
    expect(await bed.run('alpha', 'drbd-fence-peer r0')).toMatchObject({
      exitCode: 4,
      stderr: expect.stringContaining('data is promoted on alpha alone'),
    });
    expect(await bed.run('beta', 'drbd-fence-peer r0')).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('data may be promoted on alpha alone'),
    });
    await bed.run('beta', 'crm_attribute -p data -v 10000');
    expect((await bed.run('beta', 'crm_simulate -Ls')).stdout).not.toContain('Promote');
    await settled();
    expect(promotions('beta')).toBe(0);
    expect(await bed.run('beta', 'drbd-unfence-peer r0')).toMatchObject({ exitCode: 0 });
    await reached(
      () => promotions('beta') > 0,
      () => bed.describe(),
    );
    expect(await bed.run('beta', 'drbd-unfence-peer r0')).toMatchObject({ exitCode: 0 });
  });

  it('counts as the latest only once its lost peer was isolated', async () => {
    await bed.kill('beta');
    expect(await bed.run('alpha', 'drbd-fence-peer r0')).toMatchObject({ exitCode: 4 });
    // The fence device either powered the node off or reported it as already off.
    expect(bed.manager('alpha').status().nodes).toContainEqual(
      expect.objectContaining({ name: 'beta', state: 'fenced' }),
    );
  });

  it.each([
    ['drbd-fence-peer', 64],
    ['drbd-fence-peer r1', 105],
  ])('is named: %s', async (line, exitCode) => {
    expect((await bed.run('alpha', line)).exitCode).toBe(exitCode);
  });
});
