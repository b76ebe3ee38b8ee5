/**
 * DRBD's handlers: after a node writes without its peer, only that node can be promoted until the peer has resynced.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { document } from '../core/two-nodes.ts';
import { reached } from '../io/managers-on-rings.ts';
import { ProgramBed } from './program-bed.ts';

const DISK = `  data:
    promotable: {}
    primitive: { agent: "ocf:linbit:drbd", parameters: { drbd_resource: r0 } }
`;

describe('a DRBD resource that has lost its peer', () => {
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
    await bed.loadQueryWorker('beta');
    await Promise.all([bed.listen('alpha'), bed.listen('beta')]);
  }, 60_000);

  afterAll(() => bed.close());

  it("answers a query for a meta attribute with its clone's value", async () => {
    const query = 'crm_resource --resource data --meta --get-parameter';
    expect(await bed.run('alpha', `${query} promotable`)).toMatchObject({ exitCode: 0, stdout: 'true\n' });
    expect(await bed.run('alpha', `${query} constructor`)).toMatchObject({ exitCode: 105, stdout: '' });
  });

  it('is not promoted on another node, whatever its promotion score, until the claim is released', async () => {
    expect(await bed.run('alpha', 'drbd-fence-peer r0')).toMatchObject({
      exitCode: 4,
      stderr: expect.stringContaining('data can be promoted only on alpha until its peer has resynchronized'),
    });
    expect(await bed.run('beta', 'drbd-fence-peer r0')).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('data can be promoted only on alpha, which has'),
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

  it('can be claimed only after the lost peer has been fenced', async () => {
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
  ])('must be named correctly in the handler call: %s', async (line, exitCode) => {
    expect((await bed.run('alpha', line)).exitCode).toBe(exitCode);
  });
});
