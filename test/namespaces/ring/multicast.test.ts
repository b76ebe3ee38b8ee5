/** Tests the multicast transport on three real nodes that exchange messages all the time. */
import type { RingReading } from '@nyx/contract';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { waitFor } from '../../../tools/lab/deadline.ts';
import { DEADLINE_MS, outputOf, useCluster } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';
import { Traffic } from '../support/traffic.ts';

const BLOCK_MULTICAST = `nft -f - <<END
table inet snooping {
  chain input {
    type filter hook input priority 0
    meta pkttype multicast meta l4proto udp drop
  }
}
END`;

/** Returns a script that creates an interface for links 2 (IPv4) and 3 (IPv6) on top of the interface of link 1. */
const createInterface = (id: number): string => `
  parent=$(ip -brief address show to 10.77.1.0/24 | sed 's/[@ ].*//')
  ip link add usb0 link "$parent" address 02:78:00:00:00:0${id} type macvlan mode bridge
  ip address add 10.78.1.${id}/24 dev usb0
  ip address add fd78::${id}/64 dev usb0 nodad
  ip link set usb0 up`;

describe.skipIf(!canMakeNodes)('a cluster under load loses no message and no member', () => {
  const cluster = useCluster({ isWatched: false, nodes: 3 });
  const traffic = new Traffic();
  const [sender, receiver] = ['nyx-primary', 'nyx-secondary'];
  const run = (node: string, script: string): Promise<string> => outputOf(cluster(), node, 'sh', '-ec', script);
  const ringOf = async (node: string) => JSON.parse(await run(node, 'nyxctl ring --json')) as RingReading;
  const doctor = async (): Promise<string> =>
    (await cluster().lab.exec(sender, ['nyxctl', 'doctor'])).stdout.replaceAll(/\s+/g, ' ');
  const edit = (script: string): Promise<string> =>
    run(sender, `nyxctl config show | sed -E '${script}' > /run/next.yaml; nyxctl config apply /run/next.yaml`);

  async function untilMoreMessages(): Promise<void> {
    const soFar = traffic.lowest(3);
    // Every 50th message is fragmented.
    await waitFor('more messages from all to all', DEADLINE_MS, () => traffic.lowest(3) > soFar + 50);
  }

  async function untilStates(stateTo: (peer: string) => string | undefined): Promise<void> {
    for (const node of cluster().nodes) {
      await waitFor(`the expected multicast states on ${node}`, DEADLINE_MS, async () => {
        const { links } = await ringOf(node);
        return links.length === 8 && links.every(({ peer, multicast }) => multicast?.state === stateTo(peer));
      });
    }
  }

  beforeAll(async () => {
    for (const [index, node] of cluster().nodes.entries()) {
      await run(node, createInterface(index + 1));
      await traffic.join(cluster(), node);
    }
    await untilMoreMessages();
  });
  afterEach(async () => {
    await untilMoreMessages();
    expect(traffic.faults).toEqual([]);
  });
  afterAll(() => traffic.end());

  it('when it switches to multicast on IPv4 and IPv6 links', async () => {
    await edit('s/10\\.77\\.1\\.([0-9])/&, 10.78.1.\\1, "fd78::\\1"/; $a transport: multicast');
    await untilStates(() => 'active');
    expect(await run(sender, 'nyxctl links')).toMatch(/Transport +multicast to 239\.192\.\S+ and\s+ff15::/);
  });

  it('when multicast to one node is blocked, and uses multicast again afterward', async () => {
    await run(receiver, BLOCK_MULTICAST);
    await untilStates((peer) => (peer === receiver ? 'failed' : 'active'));
    await untilMoreMessages();
    expect(await run(sender, 'nyxctl links')).toContain('unicast (multicast failed)');
    await waitFor('doctor to report both directions', DEADLINE_MS, async () => {
      const findings = await doctor();
      return [`does not reach ${receiver} on link 0`, `${receiver} sends by multicast`].every((text) =>
        findings.includes(text),
      );
    });
    await run(receiver, 'nft delete table inet snooping');
    await untilStates(() => 'active');
  });

  it('when an interface is created again, and joins the groups on it', async () => {
    await run(receiver, `ip link delete usb0 ${createInterface(2)}`);
    await waitFor('both groups on the new interface', DEADLINE_MS, async () =>
      /239\.192\..*ff15::/s.test(await run(receiver, 'ip maddress show dev usb0')),
    );
    await untilMoreMessages();
    await untilStates(() => 'active');
  });

  it('when it switches back to unicast', async () => {
    await edit('/^transport:/d');
    await untilStates(() => undefined);
    expect(await run(receiver, 'ip maddress')).not.toContain('239.192.');
  });
});
