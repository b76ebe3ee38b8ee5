/** Takes the warm standby recipe through a switchover, a power cut and a server that hangs. */
import { expect } from 'vitest';
import { DEADLINE_MS } from '../../../../tools/lab/deadline.ts';
import type { HostSite } from '../../host-site.ts';
import { blockWith, recipe } from '../../support/recipes.ts';
import type { SystemdHost } from '../../systemd-host.ts';
import { installSoftware, startOnHosts } from './host-cluster.ts';
import { addResources, expectReadyStandby, untilStatus } from './service.ts';

export async function testWarmStandby(site: HostSite): Promise<void> {
  const page = recipe('warm-standby');
  const { first, second, hosts } = site;
  const cluster = await startOnHosts(site, '', '');
  await installSoftware(site, page);
  for (const host of hosts) await host.must(`${blockWith(page, 'mkdir')}hostname >/srv/pages/index.html`);
  await untilStatus(cluster, first, 'both hosts online', ({ nodes }) => nodes.every(({ state }) => state === 'online'));
  await addResources(first, await first.must('nyxctl config show'), page.documents.join(''));
  const untilServedBy = ({ name }: SystemdHost) => expect.poll(() => site.page(), { timeout: DEADLINE_MS }).toBe(name);
  const serverOn = (host: SystemdHost): Promise<string> => host.must('cat /run/nginx.pid');

  const { services } = await untilStatus(cluster, first, 'health', ({ verdict }) => verdict.state === 'healthy');
  const [active, idle] = services[0]?.nodes[0] === first.name ? [first, second] : [second, first];
  await untilServedBy(active);
  await expectReadyStandby(active);
  const before = [await serverOn(active), await serverOn(idle)];
  await active.must('nyxctl move site');
  await untilServedBy(idle);
  expect([await serverOn(active), await serverOn(idle)]).toEqual(before);

  await idle.powerOff();
  await untilServedBy(active);
  expect(await serverOn(active)).toBe(before[0]);

  await active.must('kill -STOP $(pgrep -x nginx)');
  await active.until(`! kill -0 ${before[0]}`);
  await untilServedBy(active);
}
