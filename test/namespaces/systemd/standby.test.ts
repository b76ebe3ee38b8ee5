/** Breaks a standby in ordinary ways, and keeps its files equal, on hosts with systemd. See `docs/guides/standby.md`. */
import type { StandbyCheck, StatusView } from '@nyx/contract';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { Share } from '../../documentation/shares.ts';
import { startOnHosts } from '../recipes/services/host-cluster.ts';
import { addResources, type Cluster, eventsOn, expectReadyStandby, untilStatus } from '../recipes/services/service.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { canRunSoftware } from '../support/permission.ts';
import { type SystemdHost, skipReasonForSystemd } from '../systemd-host.ts';

const PREPARE = `export DEBIAN_FRONTEND=noninteractive
apt-get install --no-install-recommends nginx apache2 openssl >/dev/null; systemctl disable --now nginx apache2
mkdir -p /srv/source/logs /srv/nyx /etc/site /opt/app /var/log/site
[ -e /mnt/shared/site.key ] || (cd /mnt/shared; flock . sh -c '[ -e site.key ] || openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=site -keyout site.key -out site.crt')
flock /mnt/shared cp /mnt/shared/site.key /mnt/shared/site.crt /etc/site; cp /etc/site/* /srv/source
echo 'server { listen 443 ssl; ssl_certificate /etc/site/site.crt; ssl_certificate_key /etc/site/site.key;
  root /srv/nyx; access_log /srv/nyx/logs/access.log; error_log /var/log/site/error.log; }' >/etc/nginx/conf.d/site.conf
echo 'Listen 8081' >/etc/apache2/ports.conf; a2enmod -q ssl
printf 'SSLCertificateFile /etc/apache2/site.crt\\n' >/etc/apache2/conf-enabled/site.conf; cp /etc/site/site.crt /etc/apache2
useradd --system app; groupadd --system app-data; echo A=1 >/etc/default/app
printf '#!/bin/sh\\nexec "$@"\\n' | install /dev/stdin /opt/app/prepare; echo 'import signal; signal.pause()' >/opt/app/app.py
printf '[Service]\\nUser=app\\nSupplementaryGroups=app-data\\nEnvironmentFile=/etc/default/app\\nWorkingDirectory=/var/log/site
ExecStartPre=/opt/app/prepare true\\nExecStart=/usr/bin/python3 /opt/app/app.py\\n' >/etc/systemd/system/app.service
ip link show dummy0 || ip link add dummy0 type veth peer dummy1; ip link set dummy0 up; ip link set dummy1 up; systemctl daemon-reload`;

const RESOURCES = `resources:
  site:
    group:
      disk: { agent: ocf:heartbeat:Filesystem, parameters: { device: /srv/source, directory: /srv/nyx, fstype: none, options: bind } }
      address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.235, cidr_netmask: 24 } }
      inner: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 10.200.0.1, cidr_netmask: 24, nic: dummy0 } }
      page: { agent: ocf:heartbeat:nginx }
      apache: { agent: systemd:apache2 }
      app: { agent: systemd:app }
`;

const aside = (path: string) => [`mv ${path} /root/aside`, `mv /root/aside ${path}`] as const;
const added = (path: string, line: string) => [`echo '${line}' >${path}`, `rm ${path}`] as const;
const edited = (path: string, edit: string) => [`sed -i.old '${edit}' ${path}`, `mv ${path}.old ${path}`] as const;
const UNIT = '/etc/systemd/system/app.service';

/** Each has the resource that cannot start, a part of the message, and the commands that cause and repair the fault. */
const WAYS: readonly (readonly [string, string, string, readonly [string, string]])[] = [
  ['the TLS key is missing', 'page', 'cannot load certificate key', aside('/etc/site/site.key')],
  [
    'the key is that of another certificate',
    'page',
    'mismatch',
    ['mv /etc/site/site.key /root/aside; openssl genrsa -out /etc/site/site.key', 'mv /root/aside /etc/site/site.key'],
  ],
  ['nginx has a typing error', 'page', 'unknown directive "gzpi"', added('/etc/nginx/conf.d/x.conf', 'gzpi on;')],
  ['an enabled site is missing', 'page', 'sites-enabled/default', aside('/etc/nginx/sites-available/default')],
  [
    'a module of nginx is missing',
    'page',
    'dlopen',
    added('/etc/nginx/modules-enabled/x.conf', 'load_module modules/x.so;'),
  ],
  [
    'the user of nginx is missing',
    'page',
    'getpwnam',
    edited('/etc/nginx/nginx.conf', 's/^user .*/user nobody-here;/'),
  ],
  [
    'a backend has no address',
    'page',
    'host not found',
    added('/etc/nginx/conf.d/x.conf', 'upstream x { server no..name; }'),
  ],
  ['the directory of a log is missing', 'page', '/var/log/site/error.log', aside('/var/log/site')],
  ['nginx is not installed', 'page', '/usr/sbin/nginx', aside('/usr/sbin/nginx')],
  [
    'another server has the port',
    'page',
    'listens on 443',
    ['systemd-run -u other python3 -m http.server 443; until ss -Hltn | grep :443; do :; done', 'systemctl stop other'],
  ],
  ['a module of Apache is not enabled', 'apache', 'Invalid command', ['a2dismod -q ssl', 'a2enmod -q ssl']],
  ["Apache's certificate is missing", 'apache', 'does not exist or is empty', aside('/etc/apache2/site.crt')],
  ['the unit is missing', 'app', 'no unit app.service', aside(UNIT)],
  ['the unit is masked', 'apache', 'masked', ['systemctl mask apache2', 'systemctl unmask apache2']],
  ['the program is missing', 'app', '/opt/app/prepare does not exist', aside('/opt/app/prepare')],
  [
    'the program is not executable',
    'app',
    'not executable',
    ['chmod -x /opt/app/prepare', 'chmod +x /opt/app/prepare'],
  ],
  ['the interpreter is missing', 'app', '/bin/zzsh', edited('/opt/app/prepare', 's/sh$/zzsh/')],
  ['the script is missing', 'app', '/opt/app/app.py', aside('/opt/app/app.py')],
  ['the user is missing', 'app', 'user app', ['userdel app', 'useradd --system app']],
  ['the group is missing', 'app', 'group app-data', ['groupdel app-data', 'groupadd --system app-data']],
  ['the environment file is missing', 'app', '/etc/default/app', aside('/etc/default/app')],
  ['the working directory is missing', 'app', '/var/log/site', aside('/var/log/site')],
  [
    'the mount point is a file',
    'disk',
    'not a directory',
    ['rmdir /srv/nyx; touch /srv/nyx', 'rm /srv/nyx; mkdir /srv/nyx'],
  ],
  ['the source of the mount is missing', 'disk', '/srv/source', aside('/srv/source')],
  [
    'the interface has another name',
    'inner',
    'dummy0',
    ['ip link set dummy0 down name eth9', 'ip link set eth9 name dummy0 up'],
  ],
];

describe.skipIf(!canRunSoftware || skipReasonForSystemd() !== null)('a standby', () => {
  const site = useHosts();
  const pages = new Share('standby');
  let cluster: Cluster<SystemdHost>;
  let active: SystemdHost;
  let idle: SystemdHost;

  async function check(): Promise<StandbyCheck[]> {
    const answer = await active.must('curl -sf -X POST --unix-socket /run/nyx/api.sock http://nyx/api/v1/checks');
    return JSON.parse(answer).checks;
  }
  const summaries = ({ verdict }: StatusView, code: string): string =>
    verdict.problems.flatMap((problem) => (problem.code === code ? problem.summary : [])).join(' ');
  const untilProblem = (code: string, words: string) =>
    untilStatus(cluster, active, `${code} with ${words}`, (status) => summaries(status, code).includes(words));
  const untilPromise = () =>
    untilStatus(
      cluster,
      active,
      'a promised takeover',
      ({ verdict }) => verdict.takeover?.endsWith(`${idle.name} takes over.`) === true,
    );
  const oneLine = ({ stdout, stderr }: { stdout: string; stderr: string }) => (stdout + stderr).replaceAll(/\s+/g, ' ');
  /** Runs a command on a terminal, and gives it this answer. */
  const typed = (command: string, answer: string) => active.run(`echo ${answer} | script -qec '${command}' /dev/null`);

  beforeAll(async () => {
    const { first, second } = site();
    cluster = await startOnHosts(site(), '', PREPARE);
    await untilStatus(cluster, first, 'both online', ({ nodes }) => nodes.every(({ state }) => state === 'online'));
    await addResources(first, await first.must('nyxctl config show'), RESOURCES);
    const { services } = await untilStatus(cluster, first, 'health', ({ verdict }) => verdict.state === 'healthy');
    [active, idle] = services[0]?.nodes[0] === first.name ? [first, second] : [second, first];
  }, 600_000);

  afterEach(() => expect(site().hosts.map(({ isRunning }) => isRunning)).toEqual([true, true]));

  it('passes with the root and a log of nginx on the cluster file system, and its checks leave no file', async () => {
    await idle.must('rm -rf /var/log/nginx/* /var/lib/nginx/* /run/nginx.pid /run/apache2 /run/lock/apache2');
    const listing = 'find /var/log/nginx /var/log/apache2 /var/log/site /var/lib/nginx /srv /run/lock; ls /run';
    const before = await idle.must(listing);
    expect((await check()).map(({ node, result }) => `${node} ${result}`)).toEqual(
      Array(6).fill(`${idle.name} passed`),
    );
    expect(await idle.must(listing)).toBe(before);
    await untilPromise();
  });

  it.each(WAYS)('is reported before a failover if %s', async (_, resource, words, [cause, repair]) => {
    await idle.must(`set -e; ${cause}; systemctl daemon-reload`);
    try {
      expect(await check()).toContainEqual({
        resource,
        node: idle.name,
        result: 'failed',
        reason: expect.stringContaining(words),
      });
      const { verdict } = await untilProblem('NYX_HOST_CHECK_FAILED', words);
      expect(verdict.takeover).toBe(`The failover of site is uncertain: a check has failed on ${idle.name}.`);
    } finally {
      await idle.must(`set -e; ${repair}; systemctl daemon-reload`);
    }
    expect((await check()).filter(({ result }) => result !== 'passed')).toEqual([]);
  });

  it.each([
    [
      'a key',
      'mv /etc/site/site.key /root/aside; ln -s /srv/nyx/site.key /etc/site',
      'mv /root/aside /etc/site/site.key',
    ],
    ['a definition', ...added('/etc/nginx/conf.d/x.conf', 'include /srv/nyx/*.conf; access_log /var/log/x.log own;')],
    ['a file that blocks', 'mkfifo /etc/nginx/conf.d/x.conf', 'rm /etc/nginx/conf.d/x.conf'],
  ])('is not checked, and not called broken, if nginx needs %s that is elsewhere', async (_, cause, repair) => {
    await idle.must(cause);
    const checks = await check();
    await idle.must(repair);
    expect(checks.filter(({ result }) => result !== 'passed')).toMatchObject([
      { resource: 'page', result: 'not-checked' },
    ]);
  });

  it.each([
    'LogsDirectory=made\nEnvironmentFile=/var/log/made/environment',
    'ExecStartPre=+/usr/bin/install -d /opt/made\nWorkingDirectory=/opt/made',
    'ExecStartPre=+/bin/cp /bin/true /opt/made\nExecStartPost=/opt/made',
  ])('is not called broken for what the start of a unit creates: %j', async (lines) => {
    const [cause, repair] = edited(UNIT, `$a ${lines.replace('\n', '\\n')}`);
    await idle.must(`${cause}; systemctl daemon-reload`);
    const checks = await check();
    await idle.must(`${repair}; systemctl daemon-reload`);
    expect(checks.filter(({ result }) => result !== 'passed')).toMatchObject([
      { resource: 'app', result: 'not-checked' },
    ]);
  });

  it('warns of a listed path that exists on no node', async () => {
    await active.must("nyxctl resource set app 'files=/opt/app/*.py'");
    await untilProblem('NYX_HOST_FILES_REFUSED', 'exists on no node');
    expect(oneLine(await active.run('nyxctl files diff'))).toContain('/opt/app/*.py is listed, but exists on no node');
    await active.must('nyxctl resource unset app files');
  });

  it('makes a move and a standby ask at a terminal, but bans no node', async () => {
    const [cause, repair] = aside('/etc/site/site.key');
    await idle.must(cause);
    const seq = (await eventsOn(cluster, active)).at(-1)?.seq;
    for (const command of ['nyxctl move site', `nyxctl standby ${active.name}`]) {
      const asked = await typed(command, 'n');
      expect(oneLine(asked)).toMatch(/page would not start on .* Proceed\? .*Nothing was changed/);
      expect(asked.status).not.toBe(0);
    }
    expect(oneLine(await active.run('nyxctl doctor'))).toContain(`page would not start on ${idle.name}`);
    expect((await eventsOn(cluster, active, seq)).filter(({ kind }) => kind === 'command')).toEqual([]);
    // The status still has the failed check when the move begins.
    await idle.must(`${repair}; nyxctl move site`);
    [active, idle] = [idle, active];
    await untilPromise();
  });

  it('reports files that differ, and copies them only on request', async () => {
    await active.must(`chmod 640 /etc/site/site.key; chgrp app-data /etc/site/site.key
      echo 'add_header X-Pushed yes always;' >/etc/nginx/conf.d/new.conf; rm /etc/nginx/sites-enabled/default; sed -i s/768/769/ /etc/nginx/nginx.conf`);
    await active.must(
      `${pages.take('nyxctl resource set page files=/etc/nginx')}; nyxctl resource set site files=/etc/site`,
    );
    await untilProblem('NYX_HOST_FILES_DIFFER', '/etc/site/site.key differs between');
    const shown = await idle.must(pages.take('nyxctl files diff'));
    expect(shown).toMatch(/^ +-\s*worker_connections 769;\n +\+\s*worker_connections 768;/m);
    expect(shown).toMatch(/site\.key\n.* mode 0640, root:app-data/);

    await idle.must('groupmod -n other-name app-data');
    expect(oneLine(await active.run('nyxctl files push --yes'))).toContain(
      'the owner root:app-data of /etc/site/site.key is unknown',
    );
    await idle.must('groupmod -n app-data -g 4711 other-name; ! test -e /etc/nginx/conf.d/new.conf');
    const pushed = oneLine(await typed('nyxctl files push', 'y'));
    expect(pushed).toContain(
      'create /etc/nginx/conf.d/new.conf replace /etc/nginx/nginx.conf remove /etc/nginx/sites-enabled/default',
    );
    expect(await idle.must('stat -c "%a %G" /etc/site/site.key')).toBe('640 app-data');
    await idle.must(
      'cd /var/lib/nyx/replaced-files/*; grep 768 etc/nginx/nginx.conf; test -L etc/nginx/sites-enabled/default',
    );
    await untilStatus(cluster, active, 'health', ({ verdict }) => verdict.state === 'healthy');
    await expectReadyStandby(active);
    const digest = (await active.must('sha256sum /etc/site/site.key')).slice(0, 16);
    for (const host of [active, idle])
      await host.must(
        `! (journalctl; nyxctl audit; grep -rh --exclude-dir=replaced-files "" /var/lib/nyx) | grep -a -e ${digest} -e 'PRIVATE KEY' -e X-Pushed`,
      );
  });

  it('is reloaded from the other host, and only with a valid configuration', async () => {
    const header = 'curl -skI https://127.0.0.1/ | grep X-Pushed';
    await active.must("echo 'gzpi on;' >/etc/nginx/conf.d/x.conf");
    expect(oneLine(await idle.run('nyxctl resource reload site'))).toMatch(/Nothing was reloaded, .*unknown directive/);
    await active.must(`echo 'server { listen 8081; }' >/etc/nginx/conf.d/x.conf`);
    expect(oneLine(await idle.run('nyxctl resource reload page'))).toContain('has not loaded the new configuration');
    await active.must(`rm /etc/nginx/conf.d/x.conf; ! ${header}`);
    expect(oneLine(await idle.run('nyxctl resource reload app'))).toContain('app cannot reload');
    expect(await idle.must(pages.take('nyxctl resource reload RESOURCE', { RESOURCE: 'site' }))).toBe(
      `Reloaded page on ${active.name}.\nReloaded apache on ${active.name}.`,
    );
    await active.until(header);
    expect(pages.left).toEqual([]);
  });

  it('has old or new files after a power cut in a push, and is reported as different when it returns', async () => {
    const write = (word: string) => `cd /etc/site; for n in $(seq 600); do yes ${word} | head -c 4000 >$n.many; done`;
    await active.must(`${write('old')}; nyxctl files push --yes; ${write('new')}`);
    const cut = idle.run('until grep -q new /etc/site/1.many; do :; done; pkill -STOP -f nyx-manager.j[s]');
    const push = active.run('nyxctl files push --yes');
    await cut;
    await idle.powerOff();
    expect(oneLine(await push)).toContain(`The push to ${idle.name} is incomplete`);
    await cluster.boot(idle);
    const versions = await idle.must('cd /etc/site; md5sum *.many | cut -c 1-32 | sort -u | wc -l; ls *.many | wc -l');
    expect(versions).toBe('2\n600');
    await untilProblem('NYX_HOST_FILES_DIFFER', '.many differs between');
    await active.must('nyxctl files push --yes');
    await untilStatus(cluster, active, 'equal files', (status) => summaries(status, 'NYX_HOST_FILES_DIFFER') === '');
  });
});
