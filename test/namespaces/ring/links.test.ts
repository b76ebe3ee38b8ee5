import type { RingReading } from '@nyx/contract';
import { describe, expect, it } from 'vitest';
import { AddressWatch } from '../../../tools/lab/clients/address-watch.ts';
import { ringOf, udpSocketsOf } from '../../../tools/lab/clients/flood.ts';
import { type ClusterSession, isServing } from '../../../tools/lab/cluster-session.ts';
import { waitFor } from '../../../tools/lab/deadline.ts';
import { cutLinksFor, DEADLINE_MS, otherThan, outputOf, repeats, useCluster } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';

const untilRingIsWhole = (session: ClusterSession, node: string): Promise<unknown> =>
  waitFor(`a ring of both nodes with all links up, as seen by ${node}`, DEADLINE_MS, async () => {
    const ring = JSON.parse(await outputOf(session, node, 'nyxctl', 'ring', '--json')) as RingReading;
    const isWhole = ring.state === 'operational' && ring.membership.absent.length === 0;
    return isWhole && ring.links.every(({ state }) => state === 'up');
  });

describe.skipIf(!canMakeNodes)('a cluster whose links are cut', () => {
  const cluster = useCluster();

  it('keeps running on the other link, reports the failure and the recovery, and moves nothing', async () => {
    const session = cluster();
    const [node = '', peer = ''] = session.nodes;
    const active = await session.activeNode();
    const before = (await session.status())?.lastEvent ?? 0;
    const shows = (state: 'up' | 'down') =>
      session.untilStatus(`link 1 shown as ${state}`, DEADLINE_MS, ({ nodes }) =>
        nodes.some(({ links }) => links.some((link) => link.link === 1 && link.state === state)),
      );
    await session.lab.request({ command: 'fault', node, peer, networks: ['link-1'], percent: 100, oneWay: false });
    const cut = await shows('down');
    expect(cut.nodes.every(({ state }) => state === 'online')).toBe(true);
    await session.lab.heal();
    await shows('up');
    expect(await session.activeNode()).toBe(active);
    const kinds = (await session.eventsAfter(before)).map(({ kind }) => kind);
    expect(kinds).not.toContain('node-lost');
    expect(kinds).not.toContain('operation-started');
  });

  it.each([
    ['disappears with it', false],
    ['stays on the host, so that the ring keeps its sockets', true],
  ])('recovers a link whose interface is deleted and created again while its address %s', async (_, keepsAddress) => {
    const session = cluster();
    const { lab } = session;
    const [node, name, address] = ['nyx-primary', 'enx00e04c680101', '10.77.1.1'];
    const ip = (words: string) => outputOf(session, node, 'ip', ...words.split(' '));
    const untilBound = () =>
      waitFor(`a peer socket that is bound to ${name}`, DEADLINE_MS, async () =>
        (await udpSocketsOf(session, node)).some(({ local }) => local === `${address}%${name}:291`),
      );
    await untilBound();
    const before = (await session.status())?.lastEvent ?? 0;
    if (keepsAddress) await ip(`address add ${address}/32 dev lo`);
    await ip(`link delete ${name}`);
    await waitFor('link 1 down', DEADLINE_MS, async () => (await ringOf(session, node))?.links[1]?.state === 'down');
    const { pid } = await lab.machine(node);
    await lab.execOnSwitch(
      ['ip', '-batch', '-'],
      `link add n1-link-1 type veth peer name ${name} address 00:e0:4c:68:01:01 netns ${pid}
      link set n1-link-1 master br-link-1 up\n`,
    );
    await ip(`address add ${address}/24 dev ${name}`);
    await ip(`link set ${name} up`);
    for (const each of session.nodes) await untilRingIsWhole(session, each);
    await untilBound();
    if (keepsAddress) await ip(`address delete ${address}/32 dev lo`);
    expect((await session.eventsAfter(before)).map(({ kind }) => kind)).not.toContain('node-lost');
  });

  it('keeps a link up if its datagrams arrive on another interface', async () => {
    const session = cluster();
    const [node, peer] = ['nyx-primary', 'nyx-secondary'];
    const route = async (verb: string): Promise<void> => {
      await outputOf(session, node, 'ip', 'route', verb, '10.77.1.2', 'via', '192.168.2.122');
      await outputOf(session, peer, 'ip', 'route', verb, '10.77.1.1', 'via', '192.168.2.121');
    };
    await session.lab.request({ command: 'fault', node, peer, networks: ['link-1'], percent: 100, oneWay: false });
    await waitFor('link 1 down', DEADLINE_MS, async () => (await ringOf(session, node))?.links[1]?.state === 'down');
    await route('add');
    await untilRingIsWhole(session, node);
    await session.lab.heal();
    await route('delete');
    await untilRingIsWhole(session, node);
  });

  it.each([360, 900])('for %i ms fences no node, and the service keeps running', async (cutMs) => {
    const session = cluster();
    await session.untilServing();
    const active = await session.activeNode();
    const before = (await session.status())?.lastEvent ?? 0;
    await cutLinksFor(session, cutMs);
    // Wait until the membership is complete again on every node. Right after the link cut, the status may still look
    // healthy although a membership change is about to happen.
    for (const node of session.nodes) await untilRingIsWhole(session, node);
    await session.untilStatus('both nodes together', DEADLINE_MS, isServing);
    expect(await session.activeNode()).toBe(active);
    const kinds = (await session.eventsAfter(before)).map(({ kind }) => kind);
    expect(kinds).not.toContain('fencing-started');
    expect(kinds).not.toContain('fencing-succeeded');
  });

  for (const serviceOn of ['nyx-primary', 'nyx-secondary']) {
    it.each(Array.from({ length: repeats }, (_unused, index) => index + 1))(
      `keeps the service on ${serviceOn} and fences the other node when all links are cut (%i)`,
      async () => {
        const session = cluster();
        await session.untilServing();
        if ((await session.activeNode()) !== serviceOn) {
          await outputOf(session, serviceOn, 'nyxctl', 'move', 'nyx-service', serviceOn);
          await waitFor(`a page from ${serviceOn}`, DEADLINE_MS, () => session.watch.pages.at(-1)?.node === serviceOn);
          await session.untilServing();
        }
        const other = otherThan(session, serviceOn);
        const holderBoots = (await session.lab.machine(serviceOn)).boots;
        const addresses = await AddressWatch.begin(session);
        const cutMs = Date.now();
        const links = ['link-0', 'link-1'] as const;
        await session.lab.request({
          command: 'fault',
          node: serviceOn,
          peer: other,
          networks: links,
          percent: 100,
          oneWay: false,
        });
        await waitFor(
          `${other} powered off`,
          DEADLINE_MS,
          async () => (await session.lab.machine(other)).power === 'off',
        );
        await session.untilStatus('the other node in the state fenced', DEADLINE_MS, ({ nodes }) =>
          nodes.some(({ name, state }) => name === other && state === 'fenced'),
        );
        expect(await addresses.overlaps()).toEqual([]);
        expect((await session.lab.machine(serviceOn)).boots).toBe(holderBoots);
        expect(session.watch.firstPage(other, cutMs)).toBeNull();
        await session.lab.heal();
        await session.bringBack(other);
        expect(await session.activeNode()).toBe(serviceOn);
      },
    );
  }
});
