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
import { isFullMatrix, useWitnessBed, type WitnessBed } from '../support/witness-fixture.ts';

type Rows = Readonly<Record<string, (bed: WitnessBed, active: string, standby: string) => Promise<unknown>>>;

const takeOver: Rows[string] = async (bed, active, standby) => {
  await bed.session.lab.kill(active);
  await bed.untilServedBy(standby);
  await bed.untilWitness(standby, 'alone', 'has recorded');
};

const outliveStandby: Rows[string] = (bed, active, standby) =>
  bed.withoutOutage([active], async () => {
    await bed.session.lab.kill(standby);
    await bed.untilWitness(active, 'alone', 'has recorded');
  });

const takeOverFromHung: Rows[string] = async (bed, active, standby) => {
  await bed.session.lab.request({ command: 'pause', node: active });
  await bed.untilServedBy(standby);
  expect(await bed.session.lab.machine(active)).toMatchObject({ paused: false });
};

const outlastPartition: Rows[string] = (bed, active, standby) =>
  bed.withoutOutage([active, standby], async () => {
    await bed.cutLinks(active);
    await bed.untilWitness(active, 'alone', 'has recorded');
    await bed.untilWitness(standby, 'blocked', 'has continued alone');
    // By then, a watchdog that was still armed would have fired.
    await bed.until(active, 'the end of the wait', ({ nodes }) => nodes.every(({ state }) => state !== 'lost'));
    await bed.repair();
  });

const withoutBmc =
  (row: Rows[string]): Rows[string] =>
  async (bed, ...nodes) => {
    await bed.session.lab.request({ command: 'fencing', works: false });
    await row(bed, ...nodes);
  };

/** These rows do not depend on which node is faster, so they pass on a busy machine. */
const BASIC: Rows = {
  'the standby takes over when the active node loses power': takeOver,
  'a lost witness causes only a warning': (bed, active, standby) =>
    bed.withoutOutage([active, standby], async () => {
      await bed.witness.partitionFrom([active, standby]);
      await bed.untilArbiter('casting-vote');
      await bed.until(active, 'a warning', ({ verdict }) =>
        verdict.problems.some(({ code }) => code?.includes('WITNESS')),
      );
      await bed.repair();
    }),
  'recover overrides the record, and the former winner then waits': async (bed, active, standby) => {
    await bootOutdatedStandby(bed, active, standby);
    const type = (line = '') => bed.session.lab.exec(standby, ['sh', '-c', line]);
    const [, steps = ''] = pageAt('docs/guides/witness.md').split('## Recover a node that cannot win');
    const [showStatus, recover] = commandLinesIn(steps);
    expect(await type(showStatus)).toMatchObject({ status: 1, stdout: expect.stringMatching(/continued\s+alone/) });
    const { stdout } = await type(recover);
    expect(await type(stdout.trim().split('\n').at(-1)), stdout).toMatchObject({ status: 0 });
    await bed.untilServedBy(standby);
    await bed.untilWitness(standby, 'alone', 'has recorded');
    await bed.cutLinks(active);
    await bed.session.lab.start(active);
    await bed.untilWitness(active, 'blocked', 'has continued alone');
    expect(await bed.hasAddress(active)).toBe(false);
  },
};

const MAIN: Rows = {
  'the service keeps running when the standby loses power': outliveStandby,
  'cutting all links causes no outage and no reset': outlastPartition,
  'the standby takes over from an active node that reaches neither it nor the witness': async (
    bed,
    active,
    standby,
  ) => {
    await bed.witness.partitionFrom([active]);
    await bed.cutLinks(active);
    await bed.untilServedBy(standby);
    await bed.untilWitness(active, 'blocked');
    expect(await bed.hasAddress(active)).toBe(false);
  },
  'wrong credentials are reported, and corrected ones need no restart': (bed, active, standby) =>
    bed.withoutOutage([active, standby], async () => {
      bed.witness.writeSecret(standby, `${bed.witness.server.credentials}0`);
      await bed.untilWitness(active, 'degraded', 'rejected the credentials');
      await bed.repair();
    }),
};

const DOUBLE_FAILURES: Rows = {
  'the service survives losing the witness and then the standby': (bed, active, standby) =>
    bed.withoutOutage([active], async () => {
      await bed.witness.server.kill();
      await bed.untilArbiter('casting-vote');
      await bed.session.lab.kill(standby);
      await bed.untilWitness(active, 'alone', 'has not recorded');
    }),
  'the standby waits after losing the witness and then the active node': async (bed, active, standby) => {
    await bed.witness.server.kill();
    await bed.untilArbiter('casting-vote');
    await bed.session.lab.kill(active);
    await bed.witness.server.start();
    await bed.untilWitness(standby, 'blocked', 'casting vote');
    expect(await bed.hasAddress(standby)).toBe(false);
  },
  'losing the witness and the standby at once stops the service until the witness returns': async (
    bed,
    active,
    standby,
  ) => {
    await bed.witness.partitionFrom([active, standby]);
    await bed.session.lab.kill(standby);
    await bed.untilWitness(active, 'blocked');
    await expect.poll(() => bed.hasAddress(active), { interval: 500 }).toBe(false);
    await bed.witness.partitionFrom([]);
    await bed.untilServedBy(active);
  },
  'after a total power loss, the node that boots continues': async (bed, _active, standby) => {
    await cutAllPower(bed);
    await bed.session.lab.start(standby);
    await bed.untilServedBy(standby);
  },
  'after a total power loss, only the recorded node continues': async (bed, active, standby) => {
    await bootOutdatedStandby(bed, active, standby);
    await bed.session.lab.kill(standby);
    await bed.session.lab.start(active);
    await bed.untilServedBy(active);
  },
};

/** The lab powers off one node after the other. The partition keeps the second one from winning meanwhile. */
async function cutAllPower({ session: { lab, nodes }, witness }: WitnessBed): Promise<void> {
  await witness.partitionFrom(nodes);
  await Promise.all(nodes.map(lab.kill));
  await witness.partitionFrom([]);
}

async function bootOutdatedStandby(bed: WitnessBed, active: string, standby: string): Promise<void> {
  await outliveStandby(bed, active, standby);
  await bed.session.lab.kill(active);
  await bed.session.lab.start(standby);
  await bed.untilWitness(standby, 'blocked', 'has continued alone');
  expect(await bed.hasAddress(standby)).toBe(false);
}

const grantsNothing =
  (damage: string, reason: string, remedy?: string): Rows[string] =>
  async (bed, active, standby) => {
    await bed.witness.partitionFrom([active, standby]);
    await bed.session.lab.kill(active);
    await bed.editRecord(damage);
    await bed.witness.partitionFrom([]);
    await bed.untilWitness(standby, 'blocked', reason);
    expect(await bed.hasAddress(standby)).toBe(false);
    if (remedy) await bed.editRecord(remedy);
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
  'two healthy nodes replace a deleted record': (bed, active, standby) =>
    bed.withoutOutage([active, standby], async () => {
      await bed.editRecord('rm $record');
      await expect.poll(() => bed.editRecord('cat $record'), { interval: 500 }).toContain(standby);
    }),
  'restarting nyxd causes no outage and no reset': (bed, active, standby) =>
    bed.withoutOutage([active, standby], async () => {
      for (const node of [active, standby]) {
        await outputOf(bed.session, node, 'nyxctl', 'announce-restart', '--within', '2min');
        await outputOf(bed.session, node, 'pkill', '-9', '-P', '1', '-f', 'nyxd');
        await bed.repair();
      }
    }),
  'the record stays valid after a key rotation': async (bed, active, standby) => {
    await bed.withoutOutage([active, standby], () => outputOf(bed.session, active, 'nyxctl', 'key', 'rotate'));
    await outliveStandby(bed, active, standby);
  },
  'a graceful shutdown moves the service': async (bed, active, standby) => {
    await bed.session.lab.stop(active);
    await bed.untilServedBy(standby);
    await bed.untilWitness(standby, 'alone', 'has recorded');
  },
  'the watchdog resets a hung active node': async (bed, active) => {
    const { lab } = bed.session;
    const { boots } = await lab.machine(active);
    await lab.request({ command: 'pause', node: active });
    // A lab node can boot before its peer's wait ends, so the service may return on either node.
    await expect.poll(() => lab.machine(active), { interval: 500 }).toMatchObject({ boots: boots + 1, power: 'on' });
  },
};

const PARTIAL_FAILURES: Rows = {
  'the standby takes over from an active node that can send but not receive': async (bed, active, standby) => {
    await bed.witness.partitionFrom([active]);
    await bed.cutLinks(standby, 100, true);
    await bed.untilServedBy(standby);
  },
  'the standby takes over although a few heartbeats still arrive': async (bed, active, standby) => {
    await bed.witness.partitionFrom([active]);
    await bed.cutLinks(active, 93);
    await bed.untilServedBy(standby);
  },
  'the standby takes over from a node that reboots with a broken manager': async (bed, active, standby) => {
    const shell = (script: string) => outputOf(bed.session, active, 'sh', '-ec', script);
    const program = await shell("ps -eo args | grep -om1 '/[^ ]*nyx-manage[r].js'");
    await bed.session.lab.kill(active);
    await bed.cutLinks(active);
    await bed.untilWitness(standby, 'alone', 'has recorded');
    await bed.session.lab.start(active);
    await shell(`mount --bind /dev/null ${program}`);
    await shell("pkill -9 -f 'nyx-manage[r].js' || true");
    await bed.session.lab.heal();
    await bed.untilServedBy(standby).finally(() => shell(`umount ${program}`));
  },
  'a watchdog that fails the failover test is withdrawn': (bed, active, standby) =>
    bed.withoutOutage([active, standby], async () => {
      await bed.disableWatchdog(active);
      await bed.until(
        standby,
        'a possible takeover',
        ({ settled, takeoverGaps }) => settled && takeoverGaps?.length === 0,
      );
      const test = await bed.session.nyxctl(standby, 'failover', 'test', '--yes');
      expect(test).toMatchObject({ status: 1, stderr: expect.stringContaining('/watchdog-failed') });
      const { witness } = await bed.untilWitness(standby, 'degraded', 'did not reset the host');
      expect(witness?.nodes.find(({ name }) => name === active)?.takeoverMs).toBeNull();
      await outputOf(bed.session, active, 'rm', '/var/lib/nyx/ring/watchdog-failed');
      await bed.repair();
    }),
};

const WITH_DEVICES: Rows = {
  'the standby takes over when the device reports the active node as off': takeOver,
  'the device fences a hung active node': takeOverFromHung,
  'the device fences a paused virtual machine': async (bed, active, standby) => {
    await bed.disableWatchdog(active);
    await takeOverFromHung(bed, active, standby);
  },
  'cutting all links powers off no node': outlastPartition,
  'the devices decide while the witness is lost': async (bed, active, standby) => {
    await bed.witness.server.kill();
    await bed.untilArbiter('fencing');
    await bed.session.lab.kill(active);
    await bed.untilServedBy(standby);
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
    const bed = useWitnessBed(product);
    const withoutOutage = (action: () => Promise<void>) =>
      bed().withRoles((...nodes) => bed().withoutOutage(nodes, action));

    beforeAll(() =>
      withoutOutage(async () => {
        await bed().configure(protection);
        await bed().repair();
      }),
    );

    for (const [name, strike] of Object.entries(rows))
      it(name, () =>
        bed().withRoles((active, standby) => strike(bed(), active, standby).finally(() => bed().repair())),
      );

    // This is the documented limit of a watchdog, so it cannot be a row: rows fail if both nodes have the address.
    if (rows === PARTIAL_FAILURES)
      it('a paused virtual machine keeps the service during the takeover, until it has rejoined', async () => {
        const { session } = bed();
        const active = await session.activeNode();
        const standby = otherThan(session, active);
        const { boots } = await session.lab.machine(active);
        const addresses = await AddressWatch.begin(session);
        await bed().disableWatchdog(active);
        await session.lab.request({ command: 'pause', node: active });
        await bed().until(standby, 'the takeover', (status) => nodeOf(status, PAGE_RESOURCE) === standby);
        await session.lab.request({ command: 'resume', node: active });
        await bed().untilWitness(standby, 'ready');
        await bed().repair();
        expect(await addresses.overlaps()).not.toEqual([]);
        expect(await bed().hasAddress(active)).toBe(!(await bed().hasAddress(standby)));
        expect(await session.lab.machine(active)).toMatchObject({ boots });
      });

    it('removing the witness causes no outage and no reset', () =>
      withoutOutage(async () => {
        await bed().configure('devices');
        for (const node of bed().session.nodes) await bed().until(node, 'no witness', ({ witness }) => !witness);
      }));
  });
}
