/**
 * DRBD's handlers: after a node writes without its peer, only that node can be promoted until the peer has resynced.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { document } from '../core/two-nodes.ts';
import { reached } from '../io/managers-on-rings.ts';
import { ProgramFixture } from './program-fixture.ts';

const DISK = `  data:
    promotable: {}
    primitive: { agent: "ocf:linbit:drbd", parameters: { drbd_resource: r0 } }
`;

describe('a DRBD resource that has lost its peer', () => {
  const fixture = new ProgramFixture(['alpha', 'beta'], document(DISK));
  const settled = (): Promise<void> =>
    reached(
      () => fixture.manager('alpha').status().settled && fixture.placesOf('data').length === 2,
      () => fixture.describe(),
    );
  const promotions = (name: string): number =>
    fixture.node(name).executor.requests.filter(({ action }) => action === 'promote').length;

  beforeAll(async () => {
    await Promise.all([fixture.boot('alpha'), fixture.boot('beta')]);
    await settled();
    fixture.layOut();
    await fixture.loadQueryWorker('beta');
    await Promise.all([fixture.listen('alpha'), fixture.listen('beta')]);
  }, 60_000);

  afterAll(() => fixture.close());

  it("answers a query for a meta attribute with its clone's value", async () => {
    const query = 'crm_resource --resource data --meta --get-parameter';
    expect(await fixture.run('alpha', `${query} promotable`)).toMatchObject({ exitCode: 0, stdout: 'true\n' });
    expect(await fixture.run('alpha', `${query} constructor`)).toMatchObject({ exitCode: 105, stdout: '' });
  });

  it('is not promoted on another node, whatever its promotion score, until the claim is released', async () => {
    expect(await fixture.run('alpha', 'drbd-fence-peer r0')).toMatchObject({
      exitCode: 4,
      stderr: expect.stringContaining('data can be promoted only on alpha until its peer has resynchronized'),
    });
    expect(await fixture.run('beta', 'drbd-fence-peer r0')).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('data can be promoted only on alpha, which has'),
    });
    await fixture.run('beta', 'crm_attribute -p data -v 10000');
    expect((await fixture.run('beta', 'crm_simulate -Ls')).stdout).not.toContain('Promote');
    await settled();
    expect(promotions('beta')).toBe(0);
    expect(await fixture.run('beta', 'drbd-unfence-peer r0')).toMatchObject({ exitCode: 0 });
    await reached(
      () => promotions('beta') > 0,
      () => fixture.describe(),
    );
    expect(await fixture.run('beta', 'drbd-unfence-peer r0')).toMatchObject({ exitCode: 0 });
  });

  it('can be claimed only after the lost peer has been fenced', async () => {
    await fixture.kill('beta');
    expect(await fixture.run('alpha', 'drbd-fence-peer r0')).toMatchObject({ exitCode: 4 });
    // The fence device either powered the node off or reported it as already off.
    expect(fixture.manager('alpha').status().nodes).toContainEqual(
      expect.objectContaining({ name: 'beta', state: 'fenced' }),
    );
  });

  it.each([
    ['drbd-fence-peer', 64],
    ['drbd-fence-peer r1', 105],
  ])('must be named correctly in the handler call: %s', async (line, exitCode) => {
    expect((await fixture.run('alpha', line)).exitCode).toBe(exitCode);
  });
});
