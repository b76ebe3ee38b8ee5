/** Two real nodes with a witness and model watchdogs, and the steps that the witness tests share. */
import type { StatusView } from '@nyx/contract';
import { expect } from 'vitest';
import { AddressWatch } from '../../../tools/lab/clients/address-watch.ts';
import { clusterConfiguration } from '../../../tools/lab/cluster-files.ts';
import { type ClusterSession, isServing, PAGE_RESOURCE } from '../../../tools/lab/cluster-session.ts';
import { waitFor } from '../../../tools/lab/deadline.ts';
import type { StoreProduct } from '../../../tools/lab/servers/store-server.ts';
import { CLIENT_NAME, SERVICE_ADDRESS } from '../../../tools/lab/topology.ts';
import { LabWitness } from '../../../tools/lab/witness.ts';
import { DEADLINE_MS, otherThan, outputOf, useCluster } from './lab-fixture.ts';

/** Set by `pnpm e2e witness`. */
export const isFullMatrix = process.env.NYX_TEST_WITNESS === 'all';

/** The rows of the slow suite share the machine with other tests, so their timeouts are longer. */
const SETTINGS = isFullMatrix
  ? { timeout: '3s', watchdog: { timeout: '8s' } }
  : { timeout: '8s', watchdog: { timeout: '15s' } };
const WITH_DEVICES = clusterConfiguration({ nodes: 2, fencingTakesSeconds: 0 });

export class WitnessFixture {
  readonly session: ClusterSession;
  readonly witness: LabWitness;

  constructor(session: ClusterSession, witness: LabWitness) {
    this.session = session;
    this.witness = witness;
  }

  async configure(protection: 'devices' | 'witness' | 'both'): Promise<void> {
    const base = protection === 'witness' ? WITH_DEVICES.replace(/^fencing:\n( .*\n)+/m, '') : WITH_DEVICES;
    const document = protection === 'devices' ? base : base + this.witness.section(SETTINGS);
    const apply = ['sh', '-c', 'cat >/tmp/nyx.yaml && nyxctl config apply --yes /tmp/nyx.yaml'];
    const { status, stdout, stderr } = await this.session.lab.exec('nyx-primary', apply, document);
    expect(status, stdout + stderr).toBe(0);
  }

  /** Waits until the status of `node` satisfies `holds`. */
  until(node: string, what: string, holds: (status: StatusView) => boolean): Promise<StatusView> {
    let last: StatusView | null = null;
    const look = async () => {
      last = await this.session.lab
        .api(node)
        .status()
        .catch(() => null);
      return last && holds(last) && last;
    };
    const describe = () =>
      JSON.stringify(last && [last.witness, last.manager, last.fencing.pending, last.verdict.problems]);
    return waitFor(`${what} on ${node}`, DEADLINE_MS, look, describe, 200);
  }

  untilWitness(node: string, state: NonNullable<StatusView['witness']>['state'], reason = ''): Promise<StatusView> {
    return this.until(
      node,
      `the witness state ${state} ${reason}`,
      ({ witness }) => witness?.state === state && witness.reason.includes(reason),
    );
  }

  /** Waits until both nodes have stored that `arbiter` decides instead of the witness. */
  async untilArbiter(arbiter: 'fencing' | 'casting-vote'): Promise<void> {
    for (const node of this.session.nodes)
      await this.until(node, arbiter, ({ witness }) => witness?.arbiter === arbiter);
  }

  async untilServedBy(node: string): Promise<void> {
    await this.until(node, 'the service', ({ resources }) =>
      resources.some((each) => each.id === PAGE_RESOURCE && each.node === node && each.state === 'started'),
    );
    const sinceMs = Date.now();
    await waitFor(`a page from ${node}`, DEADLINE_MS, () => this.session.watch.firstPage(node, sinceMs));
  }

  async hasAddress(node: string): Promise<boolean> {
    return (await outputOf(this.session, node, 'ip', '-4', 'address')).includes(SERVICE_ADDRESS);
  }

  async cutLinks(node: string, percent = 100, oneWay = false): Promise<void> {
    await this.session.lab.request({
      command: 'fault',
      node,
      peer: null,
      networks: ['link-0', 'link-1'],
      percent,
      oneWay,
    });
  }

  /** Keeps the node's model watchdog from firing until it is armed again, by giving it a timeout that Nyx does not know. */
  async disableWatchdog(node: string): Promise<void> {
    await outputOf(this.session, node, 'sh', '-c', 'echo 86400 >/dev/watchdog');
  }

  /** Runs a script on the Nyx witness server, with the path of the cluster's record in `$record`. */
  editRecord(script: string): Promise<string> {
    const find = `record=$(ls ${this.witness.server.host.directory}/records/lab/nyx-${'?'.repeat(16)}.record)`;
    return outputOf(this.session, CLIENT_NAME, 'sh', '-ec', `${find}; ${script}`);
  }

  /** Fails if `action` restarts the web server on the first of `nodes`, or resets or powers off any of them. */
  async withoutOutage(nodes: readonly [string, ...string[]], action: () => Promise<unknown>): Promise<void> {
    const observe = async () => ({
      machines: (await Promise.all(nodes.map((node) => this.session.lab.machine(node)))).map(({ power, boots }) => [
        power,
        boots,
      ]),
      webServer: await outputOf(this.session, nodes[0], 'cat', '/run/nginx.pid'),
    });
    const before = await observe();
    await action();
    await this.untilServedBy(nodes[0]);
    expect(await observe()).toEqual(before);
  }

  /** Undoes every fault, and waits until either node could take over. */
  async repair(): Promise<void> {
    const { lab, nodes } = this.session;
    await this.witness.server.start();
    await this.witness.partitionFrom([]);
    await lab.heal();
    await lab.request({ command: 'fencing', works: true });
    for (const node of nodes) {
      this.witness.writeSecret(node);
      if ((await lab.machine(node)).power === 'off') await lab.start(node);
    }
    for (const node of nodes)
      await this.until(node, 'a ready witness', (status) => isServing(status) && status.witness?.state === 'ready');
  }

  /** Runs `strike` with the active and the standby node. Fails if both had the service address at once. */
  async withRoles(strike: (active: string, standby: string) => Promise<unknown>): Promise<void> {
    const active = await this.session.activeNode();
    const addresses = await AddressWatch.begin(this.session);
    await strike(active, otherThan(this.session, active));
    expect(await addresses.overlaps()).toEqual([]);
  }
}

/** Starts a cluster with fence devices, and a witness that it does not use yet, for the enclosing `describe`. */
export function useWitnessFixture(product: StoreProduct): () => WitnessFixture {
  let fixture: WitnessFixture;
  useCluster({}, async (session) => {
    fixture = new WitnessFixture(session, await LabWitness.begin(session.lab, product));
    await session.untilServing();
  });
  return () => fixture;
}
