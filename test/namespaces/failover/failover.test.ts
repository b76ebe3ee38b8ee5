import { describe, expect, it } from 'vitest';
import { AddressWatch } from '../../../tools/lab/clients/address-watch.ts';
import { waitFor } from '../../../tools/lab/deadline.ts';
import { SERVICE_ADDRESS } from '../../../tools/lab/topology.ts';
import { DEADLINE_MS, otherThan, outputOf, repeats, useCluster } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';

describe.skipIf(!canMakeNodes)('a cluster whose active node dies', () => {
  const cluster = useCluster();

  it.each(Array.from({ length: repeats }, (_unused, index) => index + 1))(
    'fences the node, starts the service on the other node, and does not fail back (%i)',
    async () => {
      const session = cluster();
      const active = await session.activeNode();
      const addresses = await AddressWatch.begin(session);
      const { takeover } = await session.measureTakeover(active);
      expect(takeover).toMatchObject({ ok: true, fault: null, from: active, to: otherThan(session, active) });
      expect(await addresses.overlaps()).toEqual([]);
      await session.bringBack(active);
      expect(await session.activeNode()).toBe(takeover.to);
    },
  );

  it('blocks failover while fencing fails, reports why, and continues when fencing works', async () => {
    const session = cluster();
    const active = await session.activeNode();
    const survivor = otherThan(session, active);
    await session.lab.request({ command: 'fencing', works: false });
    await session.lab.kill(active);
    const blocked = await session.untilStatus('a failed fencing in the status', DEADLINE_MS, ({ fencing }) =>
      fencing.pending.some(({ target, lastError }) => target === active && lastError !== null),
    );
    expect(blocked.nodes.find(({ name }) => name === active)?.pending).not.toBeNull();
    expect(await outputOf(session, survivor, 'ip', '-oneline', 'address')).not.toContain(SERVICE_ADDRESS);
    await session.lab.request({ command: 'fencing', works: true });
    const repairedMs = Date.now();
    await waitFor('a page from the survivor', DEADLINE_MS, () => session.watch.firstPage(survivor, repairedMs));
    await session.bringBack(active);
  });

  it('moves the service on standby and does not move it back', async () => {
    const session = cluster();
    const active = await session.activeNode();
    const other = otherThan(session, active);
    const addresses = await AddressWatch.begin(session);
    await outputOf(session, active, 'nyxctl', 'standby', active);
    await waitFor('a page from the other node', DEADLINE_MS, () => session.watch.pages.at(-1)?.node === other);
    await outputOf(session, active, 'nyxctl', 'unstandby', '--all');
    await session.untilServing();
    expect(await session.activeNode()).toBe(other);
    expect(await addresses.overlaps()).toEqual([]);
  });

  it('does not fence a node that shuts down gracefully', async () => {
    const session = cluster();
    const active = await session.activeNode();
    const other = otherThan(session, active);
    const before = (await session.status())?.lastEvent ?? 0;
    await session.lab.stop(active);
    await session.untilStatus(
      'the node in the state left',
      DEADLINE_MS,
      ({ nodes, settled }) => settled && nodes.some(({ name, state }) => name === active && state === 'left'),
    );
    await waitFor('a page from the other node', DEADLINE_MS, () => session.watch.pages.at(-1)?.node === other);
    const kinds = (await session.eventsAfter(before)).map(({ kind }) => kind);
    expect(kinds).not.toContain('fencing-started');
    await session.bringBack(active);
  });

  it('renders the history of these faults for each reader, and quotes an operator unchanged', async () => {
    const session = cluster();
    const active = await session.activeNode();
    const other = otherThan(session, active);
    const shell = (line: string): Promise<string> => outputOf(session, active, 'sh', '-c', line);
    const read = (language: string, paths: string): Promise<string> =>
      shell(
        `curl -sS -m 30 -H 'accept: application/json' -H 'accept-language: ${language}' --unix-socket /run/nyx/api.sock 'http://nyx/api/v1/{${paths}}'`,
      );
    await shell(`nyxctl standby ${other} --reason 'fence repair'`);
    const paths = 'status,events?after=0,incidents,outages,ring,resources/unknown';
    const [english, japanese] = [await read('en', paths), await read('ja', paths)];
    expect(english).toContain(': “fence repair”)');
    expect(japanese).toContain('理由: “fence repair”)');
    // The ring process wrote the first text, and the second is an error's general remedy.
    expect(JSON.parse(await read('ja', 'status')).quorum.reason).toMatch(/[ぁ-ん]/);
    expect(JSON.parse(await read('ja', 'unknown')).remedy).toMatch(/[ぁ-ん]/);
    const written = await shell(
      'nyxctl ring; curl -sS --unix-socket /run/nyx/api.sock http://nyx/metrics; cat /var/lib/nyx/log/* /var/lib/nyx/api/audit/*',
    );
    expect(written).toContain('fence repair');
    expect(`${english}${japanese}${written}`.match(/.{0,80}\p{Noncharacter_Code_Point}.{0,80}/gu)).toBeNull();
    await shell('nyxctl unstandby --all');
  });
});
