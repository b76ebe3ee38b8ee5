/**
 * Failures of two real nodes with a witness. The slow suite runs a few of them. `pnpm e2e witness` runs all, and the main ones
 * against each backend. Each row starts from a ready witness, and the cluster must return to that without an operator.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { AddressWatch } from '../../../tools/lab/clients/address-watch.ts';
import { nodeOf, PAGE_RESOURCE } from '../../../tools/lab/cluster-session.ts';
import { hasStoreProduct } from '../../../tools/lab/servers/store-server.ts';
import { commandLinesIn, pageAt } from '../../documentation/command-lines.ts';
import { otherThan, outputOf } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';
import { isFullMatrix, useWitnessFixture, type WitnessFixture } from '../support/witness-fixture.ts';

type Rows = Readonly<Record<string, (fixture: WitnessFixture, active: string, standby: string) => Promise<unknown>>>;

const takeOver: Rows[string] = async (fixture, active, standby) => {
  await fixture.session.lab.kill(active);
  await fixture.untilServedBy(standby);
  await fixture.untilWitness(standby, 'alone', 'has recorded');
};

const outliveStandby: Rows[string] = (fixture, active, standby) =>
  fixture.withoutOutage([active], async () => {
    await fixture.session.lab.kill(standby);
    await fixture.untilWitness(active, 'alone', 'has recorded');
  });

const takeOverFromHung: Rows[string] = async (fixture, active, standby) => {
  await fixture.session.lab.request({ command: 'pause', node: active });
  await fixture.untilServedBy(standby);
  expect(await fixture.session.lab.machine(active)).toMatchObject({ paused: false });
};

const outlastPartition: Rows[string] = (fixture, active, standby) =>
  fixture.withoutOutage([active, standby], async () => {
    await fixture.cutLinks(active);
    await fixture.untilWitness(active, 'alone', 'has recorded');
    await fixture.untilWitness(standby, 'blocked', 'has continued alone');
    // By then, a watchdog that was still armed would have fired.
    await fixture.until(active, 'the end of the wait', ({ nodes }) => nodes.every(({ state }) => state !== 'lost'));
    await fixture.repair();
  });

const withoutBmc =
  (row: Rows[string]): Rows[string] =>
  async (fixture, ...nodes) => {
    await fixture.session.lab.request({ command: 'fencing', works: false });
    await row(fixture, ...nodes);
  };

/** These rows do not depend on which node is faster, so they pass on a busy machine. */
const BASIC: Rows = {
  'the standby takes over when the active node loses power': takeOver,
  'a lost witness causes only a warning': (fixture, active, standby) =>
    fixture.withoutOutage([active, standby], async () => {
      await fixture.witness.partitionFrom([active, standby]);
      await fixture.untilArbiter('casting-vote');
      await fixture.until(active, 'a warning', ({ verdict }) =>
        verdict.problems.some(({ code }) => code?.includes('WITNESS')),
      );
      await fixture.repair();
    }),
  'recover overrides the record, and the former winner then waits': async (fixture, active, standby) => {
    await bootOutdatedStandby(fixture, active, standby);
    const type = (line = '') => fixture.session.lab.exec(standby, ['sh', '-c', line]);
    const [, steps = ''] = pageAt('docs/guides/witness.md').split('## Recover a node that cannot win');
    const [showStatus, recover] = commandLinesIn(steps);
    expect(await type(showStatus)).toMatchObject({ status: 1, stdout: expect.stringMatching(/continued\s+alone/) });
    const { stdout } = await type(recover);
    expect(await type(stdout.trim().split('\n').at(-1)), stdout).toMatchObject({ status: 0 });
    await fixture.untilServedBy(standby);
    await fixture.untilWitness(standby, 'alone', 'has recorded');
    await fixture.cutLinks(active);
    await fixture.session.lab.start(active);
    await fixture.untilWitness(active, 'blocked', 'has continued alone');
    expect(await fixture.hasAddress(active)).toBe(false);
  },
};

const MAIN: Rows = {
  'the service keeps running when the standby loses power': outliveStandby,
  'cutting all links causes no outage and no reset': outlastPartition,
  'the standby takes over from an active node that reaches neither it nor the witness': async (
    fixture,
    active,
    standby,
  ) => {
    await fixture.witness.partitionFrom([active]);
    await fixture.cutLinks(active);
    await fixture.untilServedBy(standby);
    await fixture.untilWitness(active, 'blocked');
    expect(await fixture.hasAddress(active)).toBe(false);
  },
  'wrong credentials are reported, and corrected ones need no restart': (fixture, active, standby) =>
    fixture.withoutOutage([active, standby], async () => {
      fixture.witness.writeSecret(standby, `${fixture.witness.server.credentials}0`);
      await fixture.untilWitness(active, 'degraded', 'rejected the credentials');
      await fixture.repair();
    }),
};

const DOUBLE_FAILURES: Rows = {
  'the service survives losing the witness and then the standby': (fixture, active, standby) =>
    fixture.withoutOutage([active], async () => {
      await fixture.witness.server.kill();
      await fixture.untilArbiter('casting-vote');
      await fixture.session.lab.kill(standby);
      await fixture.untilWitness(active, 'alone', 'has not recorded');
    }),
  'the standby waits after losing the witness and then the active node': async (fixture, active, standby) => {
    await fixture.witness.server.kill();
    await fixture.untilArbiter('casting-vote');
    await fixture.session.lab.kill(active);
    await fixture.witness.server.start();
    await fixture.untilWitness(standby, 'blocked', 'casting vote');
    expect(await fixture.hasAddress(standby)).toBe(false);
  },
  'losing the witness and the standby at once stops the service until the witness returns': async (
    fixture,
    active,
    standby,
  ) => {
    await fixture.witness.partitionFrom([active, standby]);
    await fixture.session.lab.kill(standby);
    await fixture.untilWitness(active, 'blocked');
    await expect.poll(() => fixture.hasAddress(active), { interval: 500 }).toBe(false);
    await fixture.witness.partitionFrom([]);
    await fixture.untilServedBy(active);
  },
  'after a total power loss, the node that boots continues': async (fixture, _active, standby) => {
    await cutAllPower(fixture);
    await fixture.session.lab.start(standby);
    await fixture.untilServedBy(standby);
  },
  'after a total power loss, only the recorded node continues': async (fixture, active, standby) => {
    await bootOutdatedStandby(fixture, active, standby);
    await fixture.session.lab.kill(standby);
    await fixture.session.lab.start(active);
    await fixture.untilServedBy(active);
  },
};

/** The lab powers off one node after the other. The partition keeps the second one from winning meanwhile. */
async function cutAllPower({ session: { lab, nodes }, witness }: WitnessFixture): Promise<void> {
  await witness.partitionFrom(nodes);
  await Promise.all(nodes.map(lab.kill));
  await witness.partitionFrom([]);
}

async function bootOutdatedStandby(fixture: WitnessFixture, active: string, standby: string): Promise<void> {
  await outliveStandby(fixture, active, standby);
  await fixture.session.lab.kill(active);
  await fixture.session.lab.start(standby);
  await fixture.untilWitness(standby, 'blocked', 'has continued alone');
  expect(await fixture.hasAddress(standby)).toBe(false);
}

const grantsNothing =
  (damage: string, reason: string, remedy?: string): Rows[string] =>
  async (fixture, active, standby) => {
    await fixture.witness.partitionFrom([active, standby]);
    await fixture.session.lab.kill(active);
    await fixture.editRecord(damage);
    await fixture.witness.partitionFrom([]);
    await fixture.untilWitness(standby, 'blocked', reason);
    expect(await fixture.hasAddress(standby)).toBe(false);
    if (remedy) await fixture.editRecord(remedy);
  };

const OPERATIONS: Rows = {
  'a missing record grants nothing': grantsNothing('rm $record', 'is missing'),
  'a corrupt record grants nothing': grantsNothing('truncate -s 50 $record', 'is corrupt'),
  'an old record grants nothing': grantsNothing(`sed -i -E 's/("generation":)[0-9]+/\\10/' $record`, 'is outdated'),
  'a foreign record grants nothing': grantsNothing(
    `sed -i 's/"cluster":"/&0/' $record`,
    'another cluster',
    'rm $record',
  ),
  'two healthy nodes replace a deleted record': (fixture, active, standby) =>
    fixture.withoutOutage([active, standby], async () => {
      await fixture.editRecord('rm $record');
      await expect.poll(() => fixture.editRecord('cat $record'), { interval: 500 }).toContain(standby);
    }),
  'restarting nyxd causes no outage and no reset': (fixture, active, standby) =>
    fixture.withoutOutage([active, standby], async () => {
      for (const node of [active, standby]) {
        await outputOf(fixture.session, node, 'nyxctl', 'announce-restart', '--within', '2min');
        await outputOf(fixture.session, node, 'pkill', '-9', '-P', '1', '-f', 'nyxd');
        await fixture.repair();
      }
    }),
  'the record stays valid after a key rotation': async (fixture, active, standby) => {
    await fixture.withoutOutage([active, standby], () => outputOf(fixture.session, active, 'nyxctl', 'key', 'rotate'));
    await outliveStandby(fixture, active, standby);
  },
  'a graceful shutdown moves the service': async (fixture, active, standby) => {
    await fixture.session.lab.stop(active);
    await fixture.untilServedBy(standby);
    await fixture.untilWitness(standby, 'alone', 'has recorded');
  },
  'the watchdog resets a hung active node': async (fixture, active) => {
    const { lab } = fixture.session;
    const { boots } = await lab.machine(active);
    await lab.request({ command: 'pause', node: active });
    // A lab node can boot before its peer's wait ends, so the service may return on either node.
    await expect.poll(() => lab.machine(active), { interval: 500 }).toMatchObject({ boots: boots + 1, power: 'on' });
  },
};

const PARTIAL_FAILURES: Rows = {
  'the standby takes over from an active node that can send but not receive': async (fixture, active, standby) => {
    await fixture.witness.partitionFrom([active]);
    await fixture.cutLinks(standby, 100, true);
    await fixture.untilServedBy(standby);
  },
  'the standby takes over although a few heartbeats still arrive': async (fixture, active, standby) => {
    await fixture.witness.partitionFrom([active]);
    await fixture.cutLinks(active, 93);
    await fixture.untilServedBy(standby);
  },
  'the standby takes over from a node that reboots with a broken manager': async (fixture, active, standby) => {
    const shell = (script: string) => outputOf(fixture.session, active, 'sh', '-ec', script);
    const program = await shell("ps -eo args | grep -om1 '/[^ ]*nyx-manage[r].js'");
    await fixture.session.lab.kill(active);
    await fixture.cutLinks(active);
    await fixture.untilWitness(standby, 'alone', 'has recorded');
    await fixture.session.lab.start(active);
    await shell(`mount --bind /dev/null ${program}`);
    await shell("pkill -9 -f 'nyx-manage[r].js' || true");
    await fixture.session.lab.heal();
    await fixture.untilServedBy(standby).finally(() => shell(`umount ${program}`));
  },
  'a watchdog that fails the failover test is withdrawn': (fixture, active, standby) =>
    fixture.withoutOutage([active, standby], async () => {
      await fixture.disableWatchdog(active);
      await fixture.until(
        standby,
        'a possible takeover',
        ({ settled, takeoverGaps }) => settled && takeoverGaps?.length === 0,
      );
      const test = await fixture.session.nyxctl(standby, 'failover', 'test', '--yes');
      expect(test).toMatchObject({ status: 1, stderr: expect.stringContaining('/watchdog-failed') });
      const { witness } = await fixture.untilWitness(standby, 'degraded', 'did not reset the host');
      expect(witness?.nodes.find(({ name }) => name === active)?.takeoverMs).toBeNull();
      await outputOf(fixture.session, active, 'rm', '/var/lib/nyx/ring/watchdog-failed');
      await fixture.repair();
    }),
};

const WITH_DEVICES: Rows = {
  'the standby takes over when the device reports the active node as off': takeOver,
  'the device fences a hung active node': takeOverFromHung,
  'the device fences a paused virtual machine': async (fixture, active, standby) => {
    await fixture.disableWatchdog(active);
    await takeOverFromHung(fixture, active, standby);
  },
  'cutting all links powers off no node': outlastPartition,
  'the devices decide while the witness is lost': async (fixture, active, standby) => {
    await fixture.witness.server.kill();
    await fixture.untilArbiter('fencing');
    await fixture.session.lab.kill(active);
    await fixture.untilServedBy(standby);
  },
  'the standby takes over when the active node and its BMC lose power': withoutBmc(takeOver),
  'the service keeps running when the standby and its BMC lose power': withoutBmc(outliveStandby),
};

const FULL_MATRIX = [
  ['the Nyx server', 'nyx', 'witness', { ...BASIC, ...MAIN }],
  ['etcd', 'etcd', 'witness', { ...BASIC, ...MAIN }],
  ['S3', 'seaweedfs', 'witness', { ...BASIC, ...MAIN }],
  ['double failures', 'nyx', 'witness', DOUBLE_FAILURES],
  ['operations', 'nyx', 'witness', OPERATIONS],
  ['partial failures', 'nyx', 'witness', PARTIAL_FAILURES],
  ['fence devices', 'nyx', 'both', WITH_DEVICES],
] as const;

for (const [title, product, protection, rows] of isFullMatrix
  ? FULL_MATRIX
  : [['the Nyx server', 'nyx', 'witness', BASIC] as const]) {
  describe.skipIf(!canMakeNodes || !hasStoreProduct(product))(`a witness: ${title}`, () => {
    const fixture = useWitnessFixture(product);
    const withoutOutage = (action: () => Promise<void>) =>
      fixture().withRoles((...nodes) => fixture().withoutOutage(nodes, action));

    beforeAll(() =>
      withoutOutage(async () => {
        await fixture().configure(protection);
        await fixture().repair();
      }),
    );

    for (const [name, strike] of Object.entries(rows))
      it(name, () =>
        fixture().withRoles((active, standby) => strike(fixture(), active, standby).finally(() => fixture().repair())),
      );

    // This is the documented limit of a watchdog, so it cannot be a row: rows fail if both nodes have the address.
    if (rows === PARTIAL_FAILURES)
      it('a paused virtual machine keeps the service during the takeover, until it has rejoined', async () => {
        const { session } = fixture();
        const active = await session.activeNode();
        const standby = otherThan(session, active);
        const { boots } = await session.lab.machine(active);
        const addresses = await AddressWatch.begin(session);
        await fixture().disableWatchdog(active);
        await session.lab.request({ command: 'pause', node: active });
        await fixture().until(standby, 'the takeover', (status) => nodeOf(status, PAGE_RESOURCE) === standby);
        await session.lab.request({ command: 'resume', node: active });
        await fixture().untilWitness(standby, 'ready');
        await fixture().repair();
        expect(await addresses.overlaps()).not.toEqual([]);
        expect(await fixture().hasAddress(active)).toBe(!(await fixture().hasAddress(standby)));
        expect(await session.lab.machine(active)).toMatchObject({ boots });
      });

    it('removing the witness causes no outage and no reset', () =>
      withoutOutage(async () => {
        await fixture().configure('devices');
        for (const node of fixture().session.nodes)
          await fixture().until(node, 'no witness', ({ witness }) => !witness);
      }));
  });
}
