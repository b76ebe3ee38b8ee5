/** Follows the recipe for a web application as printed, through a deployment, a renewal, a hang and a power cut. */
import { beforeAll, describe, expect, it } from 'vitest';
import { Share } from '../../documentation/shares.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { canRunSoftware } from '../support/permission.ts';
import { blockWith, recipe } from '../support/recipes.ts';
import { type SystemdHost, skipReasonForSystemd } from '../systemd-host.ts';
import { installSoftware, startOnHosts } from './services/host-cluster.ts';
import { addResources, type Cluster, expectReadyStandby, untilStatus, writeCommand } from './services/service.ts';

const page = recipe('web-application');

/** Stores each visit, and answers with its version and their number. */
const application = (version: number, insert: string): string => `#!/usr/bin/python3
import http.server, subprocess
class Page(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        sql = "${insert}; SELECT count(*) FROM visits" if self.path == '/visit' else None
        done = sql and subprocess.run(['psql', '-Atqc', sql], capture_output=True)
        self.send_response(503 if done and done.returncode else 200)
        self.end_headers()
        self.wfile.write(b'${version} ' + (done.stdout if done else b''))
    def log_message(self, *words): pass
http.server.ThreadingHTTPServer(('127.0.0.1', 8000), Page).serve_forever()
`;

const certificate = (name: string): string =>
  `cd /etc/shop/tls; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=${name} -keyout privkey.pem -out fullchain.pem`;
const VISIT = 'curl -fsk -m 5 https://192.168.2.235/visit';
const SUBJECT = 'openssl s_client -connect 192.168.2.235:443 </dev/null 2>/dev/null | grep ^subject';

describe.skipIf(!canRunSoftware || skipReasonForSystemd() !== null)('the recipe web-application', () => {
  const site = useHosts();
  const pages = new Share('web-application');
  let cluster: Cluster<SystemdHost>;

  function runBlock(host: SystemdHost, words: string, edit = (block: string) => block): Promise<string> {
    const block = blockWith(page, words);
    pages.takeBlock(block);
    return host.must(`set -e\n${edit(block)}`);
  }

  /** Waits until all is healthy. Returns the host that runs the service, then the other. */
  async function untilHealthy(service: string): Promise<readonly [SystemdHost, SystemdHost]> {
    const { first, second } = site();
    const { services } = await untilStatus(cluster, first, 'health', ({ verdict }) => verdict.state === 'healthy');
    return services.find(({ id }) => id === service)?.nodes[0] === first.name ? [first, second] : [second, first];
  }

  beforeAll(async () => {
    const { first, hosts } = site();
    cluster = await startOnHosts(site(), '', '');
    await installSoftware(site(), page);
    await untilStatus(cluster, first, 'both online', ({ nodes }) => nodes.every(({ state }) => state === 'online'));
    for (const host of hosts) {
      await host.must(writeCommand('/opt/shop/1/serve', application(1, 'INSERT INTO visits DEFAULT VALUES'), '755'));
      await runBlock(host, 'useradd', (block) => block.replace(/database add .*/, '$& --yes'));
    }
    const [primary] = await untilHealthy('postgresql');
    await runBlock(primary, 'CREATE ROLE');
    await primary.must(
      `set -a; . /etc/shop/environment; psql -c 'CREATE TABLE visits (n serial)'; ${certificate('first')}`,
    );
    await runBlock(primary, 'proxy_pass');
    await addResources(primary, await primary.must('nyxctl config show'), page.documents.join(''));
    await runBlock(primary, 'resource unset');
  }, 900_000);

  it('serves from either host without a warning, and a move leaves the database alone', async () => {
    const [[active, idle], [primary]] = [await untilHealthy('shop'), await untilHealthy('postgresql')];
    expect(await idle.must(VISIT)).toBe('1 1');
    await expectReadyStandby(active);
    await active.must(pages.take('nyxctl move shop'));
    expect([await untilHealthy('shop'), (await untilHealthy('postgresql'))[0]]).toEqual([[idle, active], primary]);
    expect(await active.must(VISIT)).toBe('1 2');
    await expectReadyStandby(active);
  });

  it('deploys a version with a schema change from the idle host', async () => {
    const [active, idle] = await untilHealthy('shop');
    for (const host of [active, idle])
      await host.must(`${writeCommand('/opt/shop/2/serve', application(2, 'INSERT INTO visits (version) VALUES (2)'), '755')}
        echo 'ALTER TABLE visits ADD version int' >/opt/shop/2/migration.sql`);
    const server = await active.must('cat /run/nginx.pid');
    await runBlock(idle, 'pg_dump');
    await runBlock(idle, 'migration.sql');
    expect([await idle.must(VISIT), await active.must('cat /run/nginx.pid')]).toEqual(['2 3', server]);
    await idle.must(`${pages.take('nyxctl stop shop-app')} && ${pages.take('nyxctl start shop-app')}`);
  });

  it('renews the certificate from the idle host', async () => {
    const [, idle] = await untilHealthy('shop');
    await idle.must(certificate('second'));
    await runBlock(idle, 'resource reload');
    await idle.until(`${SUBJECT} | grep second`);
    expect(pages.left).toEqual([]);
  });

  it('restarts an application that hangs', async () => {
    const [active, idle] = await untilHealthy('shop');
    await active.must('systemctl kill --signal=STOP shop');
    await idle.until(VISIT);
    expect(await active.must('nyxctl events --json')).toContain('does not respond at its monitor-url');
    await active.must('nyxctl cleanup');
  });

  it('continues with the new version, the new certificate and all data after a power cut', async () => {
    const [active, idle] = await untilHealthy('shop');
    const count = Number((await idle.must(VISIT)).split(' ')[1]);
    await active.powerOff();
    await idle.until(VISIT);
    const [version, after] = (await idle.must(VISIT)).split(' ');
    expect([version, Number(after) > count + 1, await idle.must(SUBJECT)]).toEqual([
      '2',
      true,
      expect.stringContaining('second'),
    ]);
  });
});
