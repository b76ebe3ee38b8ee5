/** A cluster of two installed hosts that switch between an older and a newer package, with the checks of an upgrade. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { JournalEntry } from '@nyx/contract';
import { expect } from 'vitest';
import type { AddressWatch } from '../../../tools/lab/clients/address-watch.ts';
import type { HostSite } from '../host-site.ts';
import type { SystemdHost } from '../systemd-host.ts';
import {
  installOnHosts,
  statusOn,
  untilBothOnline,
  untilServed,
  untilStatus,
  watchAddresses,
  webServer,
} from './installed-hosts.ts';

export const INSTALL = { older: 'dpkg --install /mnt/shared/nyx.deb', newer: 'dpkg --install /mnt/shared/newer.deb' };
const ALICE = { name: 'alice', password: 'long enough' };
export const CURL = 'curl -fsSk https://127.0.0.1:2224';

const versionOf = (path: string): string =>
  execFileSync('dpkg-deb', ['--field', path, 'Version'], { encoding: 'utf8' }).trim();
export const processesOf = async (host: SystemdHost): Promise<string[]> =>
  (await host.must('systemctl show --value --property=MainPID nyxd nyx-listener')).split(/\s+/);
const eventsOn = async (host: SystemdHost): Promise<JournalEntry[]> =>
  (await host.must('nyxctl events --since 0 --json')).split('\n').map((line) => JSON.parse(line));

export class TwoVersions {
  /** The host with the service, the other host, and the process of the service. A rolling upgrade must not change them. */
  holder: SystemdHost;
  other: SystemdHost;
  server = '';
  token = '';
  stickiness = 100;
  readonly versions: Readonly<Record<keyof typeof INSTALL, string>>;
  readonly #site: HostSite;
  readonly #addresses: AddressWatch;
  readonly #fenced: string[] = [];
  /** The document of each configuration version that the tests have made. */
  readonly #history = new Map<number, string>();

  private constructor(site: HostSite, versions: TwoVersions['versions'], addresses: AddressWatch) {
    this.#site = site;
    this.versions = versions;
    this.#addresses = addresses;
    [this.holder, this.other] = [site.first, site.second];
  }

  /** Creates a cluster with a user and a token from the package `older`. The site's shared directory must have `newer.deb`. */
  static async begin(site: HostSite, older: string): Promise<TwoVersions> {
    const versions = { older: versionOf(older), newer: versionOf(join(site.shared, 'newer.deb')) };
    execFileSync('dpkg', ['--compare-versions', versions.older, 'lt', versions.newer]);
    const cluster = new TwoVersions(site, versions, await watchAddresses(site));
    await installOnHosts(site, older);
    await cluster.findService();
    await cluster.holder.must(`echo '${ALICE.password}' | nyxctl user add ${ALICE.name} --role operator`);
    cluster.token = await cluster.holder.must('nyxctl token create automation --role administrator');
    const { version, document } = await cluster.#get(cluster.holder, 'configuration');
    cluster.#history.set(version, document);
    return cluster;
  }

  /** Waits until both hosts are online, and notes where the service runs. */
  async findService(): Promise<void> {
    [this.holder, this.other] = await untilBothOnline(this.#site);
    this.server = await webServer(this.holder);
  }

  async #get(host: SystemdHost, path: string) {
    return JSON.parse(await host.until(`${CURL}/api/v1/${path} --oauth2-bearer ${this.token}`));
  }

  async expectUndisturbed(): Promise<void> {
    expect((await untilBothOnline(this.#site))[0].name).toBe(this.holder.name);
    expect(await webServer(this.holder)).toBe(this.server);
  }

  async install(host: SystemdHost, which: keyof typeof INSTALL): Promise<void> {
    const before = await processesOf(host);
    await host.must(INSTALL[which]);
    await this.expectUndisturbed();
    expect((await processesOf(host)).filter((id) => before.includes(id))).toEqual([]);
    expect(await host.must('systemctl show --value --property=NeedDaemonReload nyxd')).toBe('no');
    expect(JSON.parse(await host.until(`${CURL}/openapi.json`)).info.version).toBe(this.versions[which]);
  }

  async changeOnBothHosts(): Promise<void> {
    for (const host of this.#site.hosts) {
      await host.must(`nyxctl defaults set stickiness=${++this.stickiness} --yes`);
      const { version, document } = await this.#get(host, 'configuration');
      expect(document).toContain(`stickiness: ${this.stickiness}`);
      this.#history.set(version, document);
    }
    // Both releases must also agree on the effect of a command whose state already holds.
    await this.holder.must(`nyxctl unstandby ${this.other.name}`);
  }

  async expectNothingLost(): Promise<void> {
    for (const host of this.#site.hosts) {
      expect((await this.#get(host, 'configuration')).document).toContain(`stickiness: ${this.stickiness}`);
      for (const [version, document] of this.#history)
        expect(await this.#get(host, `configuration/versions/${version}`)).toMatchObject({ document });
      await host.must(`${CURL}/api/v1/session --json '${JSON.stringify(ALICE)}'`);
    }
    expect((await statusOn(this.other))?.configuration).toEqual((await statusOn(this.holder))?.configuration);
  }

  async failOver(): Promise<void> {
    await untilStatus(this.other, 'a possible failover', ({ takeoverGaps }) => takeoverGaps?.length === 0);
    // A frozen host keeps the service address until it is fenced.
    await this.holder.freeze();
    this.#fenced.push(this.holder.name);
    [this.holder, this.other] = [this.other, this.holder];
    await untilServed(this.#site, this.holder);
    this.server = await webServer(this.holder);
    await this.expectUndisturbed();
  }

  async expectNoHarm(): Promise<void> {
    expect(await this.#addresses.overlaps()).toEqual([]);
    for (const host of this.#site.hosts) {
      const events = await eventsOn(host);
      expect(events.filter(({ kind }) => kind === 'fencing-succeeded').map(({ node }) => node)).toEqual(this.#fenced);
      const log = (await host.must('journalctl --unit=nyxd --output=cat')).split('\n');
      expect(log.filter((line) => /inconsistent|malformed|unknown message|cannot parse|converted/.test(line))).toEqual(
        [],
      );
    }
  }
}
