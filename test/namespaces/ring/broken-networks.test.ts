import { describe, expect, it } from 'vitest';
import { AddressWatch } from '../../../tools/lab/clients/address-watch.ts';
import { clusterConfiguration } from '../../../tools/lab/cluster-files.ts';
import type { ClusterSession } from '../../../tools/lab/cluster-session.ts';
import { waitFor } from '../../../tools/lab/deadline.ts';
import { CLIENT_NAME, NETWORKS, SERVICE_ADDRESS } from '../../../tools/lab/topology.ts';
import { DEADLINE_MS, otherThan, outputOf, useCluster } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';

const untilAllWarn = (session: ClusterSession, expected: boolean) =>
  waitFor(`${expected ? 'a' : 'no'} warning about the networks on every node`, DEADLINE_MS, async () => {
    const statuses = await session.statuses();
    const warned = statuses.map(({ verdict }) =>
      verdict.problems.some(({ code }) => code === 'NYX_CLUSTER_NETWORK_BROKEN'),
    );
    return warned.length === session.nodes.length && warned.every((each) => each === expected);
  });

describe.skipIf(!canMakeNodes)('a cluster whose active node has a network failure', () => {
  const cluster = useCluster();

  it('warns on every node, moves the service, and allows moving it back after the network recovers', async () => {
    const session = cluster();
    const active = await session.activeNode();
    const runsOn = (wanted: string) =>
      session.untilStatus(`the service on ${wanted}`, DEADLINE_MS, ({ resources }) =>
        resources.every(({ state, node }) => state === 'started' && node === wanted),
      );
    await untilAllWarn(session, false);
    await outputOf(session, active, 'ip', 'link', 'set', 'enp2s0', 'down');
    await untilAllWarn(session, true);
    await runsOn(otherThan(session, active));
    await outputOf(session, active, 'ip', 'link', 'set', 'enp2s0', 'up');
    await untilAllWarn(session, false);
    // Resource failures recorded during the network outage must clear without a manual cleanup.
    await session.untilStatus('no recorded failure', DEADLINE_MS, ({ failures }) => failures.length === 0);
    await outputOf(session, active, 'nyxctl', 'move', 'nyx-service', active);
    await runsOn(active);
    await session.untilServing();
  });

  it('warns on every node while a host outside the cluster has the floating address, and moves nothing', async () => {
    const session = cluster();
    const active = await session.activeNode();
    const other = otherThan(session, active);
    const change = (host: string, action: string) =>
      outputOf(session, host, 'ip', 'address', action, `${SERVICE_ADDRESS}/32`, 'dev', 'lo');
    const conflicts = async () =>
      (await session.statuses()).map(({ verdict }) =>
        verdict.problems.filter(({ code }) => code === 'NYX_CLUSTER_ADDRESS_CONFLICT').map(({ summary }) => summary),
      );
    const untilAllShow = (count: number) =>
      waitFor(`${count} address conflicts on every node`, DEADLINE_MS, async () => {
        const shown = await conflicts();
        return shown.length === session.nodes.length && shown.every(({ length }) => length === count);
      });
    const placement = async () => (await session.statuses())[0]?.resources.map(({ node, since }) => ({ node, since }));
    const before = await placement();
    // The peer answers throughout, as a fabric-fenced node would. If it counted, the warning would never end.
    await change(other, 'add');
    await change(CLIENT_NAME, 'add');
    await untilAllShow(1);
    const summary = `Another host (02:00:c0:a8:02:00) uses the floating address ${SERVICE_ADDRESS}, so clients may not reach ${active}.`;
    expect(await conflicts()).toEqual([[summary], [summary]]);
    const doctor = await session.lab.exec(other, ['nyxctl', 'doctor', '--json']);
    expect(JSON.parse(doctor.stdout).findings).toContainEqual(expect.objectContaining({ kind: 'address-conflict' }));
    await change(CLIENT_NAME, 'delete');
    await untilAllShow(0);
    await change(other, 'delete');
    expect(await placement()).toEqual(before);
  });

  it('fails over when the active node loses all its networks', async () => {
    const session = cluster();
    const active = await session.activeNode();
    const other = otherThan(session, active);
    const addresses = await AddressWatch.begin(session);
    const cutMs = Date.now();
    const fault = { node: active, peer: null, networks: NETWORKS, percent: 100, oneWay: false } as const;
    await session.lab.request({ command: 'fault', ...fault });
    await waitFor('a page from the other node', DEADLINE_MS, () => session.watch.firstPage(other, cutMs));
    expect((await session.lab.machine(active)).power).toBe('off');
    expect(await addresses.overlaps()).toEqual([]);
    await session.lab.heal();
    await session.bringBack(active);
  });
});

describe.skipIf(!canMakeNodes)('a cluster whose IP address resource has no configured interface', () => {
  const configuration = clusterConfiguration({ nodes: 2, fencingTakesSeconds: 0 }).replace(', nic: enp2s0', '');
  const cluster = useCluster({ configuration });

  it('recognizes a network adapter that returns under another name', async () => {
    const session = cluster();
    const other = otherThan(session, await session.activeNode());
    const rename = async (from: string, to: string): Promise<void> => {
      await outputOf(session, other, 'ip', 'link', 'set', from, 'down');
      await untilAllWarn(session, true);
      await outputOf(session, other, 'ip', 'link', 'set', from, 'name', to);
      await outputOf(session, other, 'ip', 'link', 'set', to, 'up');
      await untilAllWarn(session, false);
    };
    await rename('enp2s0', 'eth7');
    await rename('eth7', 'enp2s0');
  });
});
