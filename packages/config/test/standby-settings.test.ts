/** Tests `files`, `monitor-url`, and the ties of file systems and of PostgreSQL's address. */
import { describe, expect, it } from 'vitest';
import { checkDocument, readConfiguration, sharedPaths } from '../src/index.ts';

const documentOf = (resources: string, constraints = ''): string => `cluster: site
nodes: { one: { id: 1, links: [10.0.0.1] }, two: { id: 2, links: [10.0.0.2] } }
fencing: { power: { agent: fence_test, targets: [one, two] } }
resources: { ${resources} }
constraints: [${constraints}]
`;
const problemsOf = (resources: string, constraints = '') =>
  checkDocument(documentOf(resources, constraints), 'nyx.yaml', {}).problems;
const ocf = (type: string, parameters = ''): string =>
  `{ agent: "ocf:heartbeat:${type}", parameters: { ${parameters} } }`;
const DISK = `disk: ${ocf('Filesystem', 'device: /dev/sdb, directory: /srv/share/, fstype: ext4')}`;

describe('files', () => {
  it('of primitives, members, groups and clones are listed once, and need feature level 2', () => {
    const resources = `a: { agent: "systemd:a", files: /etc/a/ },
      b: { files: [/etc/b, /etc/a/below], group: { c: { agent: "systemd:c", files: [/etc//c] } } },
      d: { clone: {}, files: /etc/a-d, primitive: { agent: "systemd:d" } }`;
    const read = readConfiguration(documentOf(resources), 'nyx.yaml');
    expect(read.ok && [read.featureLevel, sharedPaths(read.configuration)]).toEqual([
      2,
      ['/etc/a', '/etc/a-d', '/etc/b', '/etc/c'],
    ]);
  });

  it.each([
    ['/etc/nyx/secrets/bmc', 'belongs to Nyx'],
    ['/etc', 'belongs to Nyx'],
    ['/var/lib/./nyx', 'belongs to Nyx'],
    ['/etc/nginx/../nyx', 'cannot be'],
    ['/proc/sys', 'belongs to the kernel'],
    ['/srv/share/site.key', 'which disk provides'],
    ['/srv', 'which disk provides'],
    ['etc/nginx', 'cannot be'],
  ])('refuse %s', (path, words) => {
    expect(problemsOf(`${DISK}, web: { agent: "systemd:web", files: [${path}] }`)).toMatchObject([
      { severity: 'error', message: expect.stringContaining(words) },
    ]);
  });
});

it.each([
  ['systemd:web', 'http://127.0.0.1:8080/alive', 0],
  ['systemd:web', 'http://[::1]/', 0],
  ['systemd:web', 'http://localhost/', 0],
  ['systemd:web', 'http://192.168.2.235/', 1],
  ['systemd:web', 'https://127.0.0.1/', 1],
  ['systemd:web', 'http://user:word@127.0.0.1/', 1],
  ['systemd:web', '127.0.0.1:8080', 1],
  ['ocf:heartbeat:Dummy', 'http://127.0.0.1/', 1],
])('the monitor-url of %s as %s has %i errors', (agent, url, count) => {
  const problems = problemsOf(`web: { agent: "${agent}", monitor-url: "${url}" }`);
  expect(problems.filter(({ severity }) => severity === 'error')).toHaveLength(count);
});

describe('a missing tie', () => {
  const remediesOf = (resources: string, constraints: string) =>
    problemsOf(resources, constraints).flatMap(({ code, severity, remedy }) =>
      code === 'NYX_CONFIG_MISSING_CONSTRAINT' || severity === 'error' ? remedy : [],
    );
  const [PLAIN, EXPORT] = [`user: ${ocf('Dummy')}`, `user: ${ocf('exportfs', 'directory: /srv/share/a')}`];
  const [COLOCATION, ORDER] = ['{ colocate: user, with: disk }', '{ order: [disk, user] }'];
  const PAF = `db: { promotable: {}, primitive: ${ocf('pgsqlms')} }, ip: ${ocf('IPaddr2', 'ip: 10.0.0.9')}`;
  const WITH_PRIMARY = '{ colocate: ip, with: promoted db }, { order: [promote db, ip], symmetrical: false }';
  const STOP_ORDER = '{ order: [demote db, stop ip], symmetrical: false }';

  it.each([
    ['an order alone', `${DISK}, ${PLAIN}`, ORDER, [COLOCATION]],
    ['a path alone', `${DISK}, ${EXPORT}`, '', [COLOCATION, ORDER]],
    ['both, which are one tie', `${DISK}, ${EXPORT}`, ORDER, [COLOCATION]],
    [
      'a path among options',
      `${DISK}, user: ${ocf('docker', 'run_opts: "-v /srv/share/a:/data"')}`,
      ORDER,
      [COLOCATION],
    ],
    [
      'a mount point on another',
      `${DISK}, user: ${ocf('Filesystem', 'device: /dev/sdc, directory: /srv/share/b')}`,
      '',
      [COLOCATION, ORDER],
    ],
    ["PAF's address", PAF, WITH_PRIMARY, [STOP_ORDER]],
  ])('is named for %s, and the printed constraints end the warning', (_, resources, constraints, missing) => {
    expect(remediesOf(resources, constraints).map((remedy) => remedy.match(/\{.*?\}/g))).toEqual([missing]);
    expect(remediesOf(resources, [constraints, ...missing].filter(Boolean).join())).toEqual([]);
  });

  it.each([
    ['a group', `site: { group: { ${DISK}, ${EXPORT} } }`, ''],
    ['a colocation in the other direction', `${DISK}, ${EXPORT}`, `{ colocate: disk, with: user }, ${ORDER}`],
    [
      'a service after a group with a file system',
      `db: { group: { ${DISK}, server: ${ocf('Dummy')} } }, ${PLAIN}`,
      '{ order: [db, user] }',
    ],
    [
      'a cloned file system',
      `disk: { clone: {}, primitive: ${ocf('Filesystem', 'directory: /srv/share, fstype: nfs')} }, ${EXPORT}`,
      ORDER,
    ],
    [
      'a path on another host',
      `${DISK}, user: ${ocf('Filesystem', 'device: "10.0.0.9:/srv/share", directory: /mnt, fstype: nfs')}`,
      '',
    ],
    ['a similar name', `${DISK}, user: ${ocf('exportfs', 'directory: /srv/shared')}`, ''],
    ["Nyx's own driver", PAF.replace('heartbeat:pgsqlms', 'nyx:pgsqlms'), WITH_PRIMARY],
  ])('is not claimed for %s', (_, resources, constraints) => {
    expect(remediesOf(resources, constraints)).toEqual([]);
  });
});
