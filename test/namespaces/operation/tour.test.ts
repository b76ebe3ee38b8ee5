/**
 * Runs the documented `nyxctl` command lines on a real cluster, except those that `test/documentation/shares.ts`
 * assigns to other tests. Each test continues from the state that the previous test left.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { clusterConfiguration } from '../../../tools/lab/cluster-files.ts';
import { isServing } from '../../../tools/lab/cluster-session.ts';
import { waitFor } from '../../../tools/lab/deadline.ts';
import { CLIENT_NAME } from '../../../tools/lab/topology.ts';
import { commandLinesIn, pageAt } from '../../documentation/command-lines.ts';
import { Share } from '../../documentation/shares.ts';
import { DEADLINE_MS, useCluster } from '../support/lab-fixture.ts';
import { canRunSoftware } from '../support/permission.ts';

const [PRIMARY, SECONDARY] = ['nyx-primary', 'nyx-secondary'];

/** The lab's service, plus the resources that the documentation uses in its examples. */
const configuration = clusterConfiguration({ nodes: 2, fencingTakesSeconds: 0 }).replace(
  'defaults:',
  `  web: { group: { home: { agent: ocf:heartbeat:Dummy } } }
  data: { promotable: {}, primitive: { agent: ocf:heartbeat:Stateful } }
constraints:
  - { locate: nyx-service, prefer: nyx-primary }
defaults:`,
);

type Words = Readonly<Record<string, string>>;

const pages = new Share('tour');

// `fence-device add` validates its parameters against the agent, so Debian's fence agents must be installed.
describe.skipIf(!canRunSoftware)('the documented command lines', () => {
  const cluster = useCluster({ isWatched: false, configuration });

  async function shell(script: string, machine = PRIMARY): Promise<string> {
    const command = ['bash', '-o', 'pipefail', '-ec', `cd /srv\n${script}`];
    const { status, stdout, stderr } = await cluster().lab.exec(machine, command);
    expect(status, `${script}\n${stdout}${stderr}`).toBe(0);
    return stdout;
  }
  const type = (line: string, here: Words = {}, machine = PRIMARY) => shell(pages.take(line, here), machine);
  /** Runs a command line and checks that its output matches `expected`. */
  const says = async (line: string, expected: string | RegExp, here: Words = {}): Promise<void> =>
    expect(await type(line, here), line).toMatch(expected);
  const untilSeen = (pattern: string): string =>
    `timeout ${DEADLINE_MS / 1000} sh -c "until grep -qs '${pattern}' seen; do sleep 0.1; done"`;
  /**
   * Runs a command that continues until Ctrl-C, and interrupts it once it has printed `expected`. `meanwhile` runs
   * after the command's first output, so that the command cannot miss its effect.
   */
  const goesOn = (line: string, expected: string, meanwhile = ''): Promise<string> =>
    shell(`rm -f seen; set -m; ${pages.take(line)} >seen &
      ${untilSeen('.')}
      ${meanwhile}
      ${untilSeen(expected)}
      kill -INT $!; wait $!`);

  const api = () => cluster().lab.api(PRIMARY);
  const currentDocument = async (): Promise<string> => (await api().configuration()).document;
  const placeOf = async (id: string) => (await api().status()).resources.find((each) => each.id === id)?.node;
  const untilFileDiffers = (differs: boolean) =>
    cluster().untilStatus(
      differs ? 'a warning of the file' : 'no warning of the file',
      DEADLINE_MS,
      ({ verdict }) => verdict.problems.some(({ code }) => code === 'NYX_CLUSTER_FILE_DIFFERS') === differs,
    );

  beforeAll(async () => {
    await shell('echo x | nyxctl secret set bmc');
    if ((await cluster().activeNode()) !== PRIMARY) await shell(`nyxctl move nyx-service ${PRIMARY}`);
  });

  it('show the cluster and its ring', async () => {
    await says('nyxctl --help', 'Usage  nyxctl COMMAND');
    await says('nyxctl --help --all', 'registry watch');
    await says('nyxctl GROUP --help', 'nyxctl node fence', { GROUP: 'node' });
    await says('nyxctl COMMAND --help', 'Usage  nyxctl move', { COMMAND: 'move' });
    await says('nyxctl status', /nyx-service +on nyx-primary/);
    expect(JSON.parse(await type('nyxctl status --json'))).toMatchObject({ seenBy: PRIMARY });
    await says('nyxctl status --short', /nyx-service +healthy +nyx-primary/);
    await says('nyxctl status --check', /^NYX OK/);
    await goesOn('nyxctl status --watch', 'res_nginx');
    await says('nyxctl events', /\d+ +\d\d:\d\d:\d\d/);
    await says('nyxctl events --since 0', 'the cluster was created');
    await says('nyxctl resource list', /^res_nginx +nyx-service .* nyx-primary$/m);
    await says('nyxctl resource show RESOURCE', 'locate nyx-service prefer', { RESOURCE: 'res_ip' });
    await says('nyxctl node list', /^nyx-secondary +2 +online/m);
    await says('nyxctl fence-device list', 'power-nyx-secondary');
    await says('nyxctl options show', /^without-quorum +stop +built-in$/m);
    await says('nyxctl defaults show', /^migration-threshold +3 +configured$/m);
    await says('nyxctl ring', SECONDARY);
    await says('nyxctl links', '10.77.1.1 → 10.77.1.2');
    await says('nyxctl quorum', '2 of 2');
    await says('nyxctl groups', 'nyx.manager');
    await says('nyxctl attributes', 'master-data');
    await says('nyxctl agents [AGENT]', 'cidr_netmask', { '[AGENT]': 'ocf:heartbeat:IPaddr2' });
    await says('nyxctl fence-device test DEVICE', /nyx-secondary.* on/, { DEVICE: 'power-nyx-secondary' });
  });

  it('read, write and watch the registry', async () => {
    await says('nyxctl registry list', 'config.cluster (str) = nyx-lab');
    await says('nyxctl registry list runtime.members.', 'nyx-secondary.state (str) = joined');
    await says('nyxctl registry get runtime.quorum.quorate', 'true');
    await type('nyxctl registry set backup.runs u32 0');
    await says('nyxctl registry inc backup.runs', '(u32) = 1');
    expect(await api().registry.get('backup.runs')).toMatchObject({ value: 1 });
    await says('nyxctl registry remove backup.runs', 'deleted');
    await goesOn('nyxctl registry watch stats.links.', 'changed stats.links.nyx-secondary');
  });

  it('explain placement and simulate changes', async () => {
    await says('nyxctl why nyx-service', /^nyx-service runs on nyx-primary/);
    await says('nyxctl why data', 'promoted on');
    await says('nyxctl why RESOURCE', /^res_ip runs on nyx-primary/, { RESOURCE: 'res_ip' });
    await says('nyxctl why WEB', /^web runs on/, { WEB: 'web' });
    await says('nyxctl why RESOURCE NODE', SECONDARY, { RESOURCE: 'nyx-service', NODE: SECONDARY });
    await says('nyxctl what-if CHANGE...', SECONDARY, { 'CHANGE...': 'node nyx-primary lost' });
    await says('nyxctl what-if', 'No changes');
    await says('nyxctl what-if --help', '--op-fail');
    await says('nyxctl what-if node nyx-primary lost --run', /res_nginx +Started nyx-secondary/);
    expect(await placeOf('res_nginx')).toBe(PRIMARY);
  });

  it('change configuration entries without an editor', async () => {
    const block = /^```\nnyxctl resource add.*?^```/ms.exec(pageAt('docs/reference/nyxctl.md'))?.[0] ?? '';
    for (const line of commandLinesIn(block)) {
      const before = await currentDocument();
      // The third BMC does not exist, so the device fails its test.
      const isTested = /^nyxctl fence-device (add|set|unset) power-third/.test(line);
      await (isTested ? shell(`${pages.take(line)} && exit 1 || test $? = 1`) : type(line));
      expect((await currentDocument()) === before, line).toBe(line.endsWith(' list'));
    }
    expect(await currentDocument()).not.toMatch(/vip|third|chat/);
    await shell('nyxctl defaults set is-managed=false; nyxctl resource set web is-managed=false');
    await type('nyxctl resource unset WEB is-managed', { WEB: 'web' });
    await type('nyxctl defaults unset is-managed');
    expect(await currentDocument()).not.toContain('is-managed');
    await type('nyxctl constraint add locate web prefer nyx-primary', { web: 'data' });
    await type('nyxctl constraint remove 3');
    expect(await currentDocument()).not.toContain('locate: data');
  });

  it('check, plan and apply a configuration file', async () => {
    const change = (from: number, to: number) => `sed -i 's/threshold: ${from}/threshold: ${to}/'`;
    await says('nyxctl config check', 'is valid');
    await says('nyxctl config check /etc/nyx/nyx.yaml', 'is valid');
    await says('nyxctl config show', 'cluster: nyx-lab');
    await type('nyxctl config show --output nyx.yaml');
    await shell(`${change(3, 4)} nyx.yaml`);
    await says('nyxctl config check FILE', 'is valid', { FILE: 'nyx.yaml' });
    await says('nyxctl config plan nyx.yaml', /^\+.*threshold: 4/m);
    await says('nyxctl config plan FILE', /^\+.*threshold: 4/m, { FILE: 'nyx.yaml' });
    await type('nyxctl config apply nyx.yaml --reason "more memory for nginx"');
    await says('nyxctl config plan nyx.yaml --json', '"changed": false');
    await says('nyxctl config apply nyx.yaml --json', '"changed": false');
    await type('nyxctl config apply FILE', { FILE: 'nyx.yaml' });
    await shell(`EDITOR="${change(4, 5)}" ${pages.take('nyxctl config edit')}`);
    await says('nyxctl config history', 'more memory for nginx');
    await says('nyxctl config diff 4', /^\+.*threshold: 5/m);
    await says('nyxctl config diff VERSION', /^-.*threshold: 3/m, { VERSION: '1' });
    expect(JSON.parse(await type('nyxctl config schema'))).toHaveProperty('properties.constraints');
    await type('nyxctl config schema > nyx.schema.json');
  });

  it('restore earlier configuration versions', async () => {
    await type('nyxctl config rollback 4');
    expect(await currentDocument()).toContain('vip');
    await type('nyxctl config rollback VERSION', { VERSION: '1' });
    expect(await currentDocument()).toBe(configuration);
  });

  it('clear the warning about a manually edited file', async () => {
    // Wait until the node has written its configuration file. Otherwise that write could overwrite the manual edit
    // below.
    await expect.poll(() => shell('cat /etc/nyx/nyx.yaml')).toBe(configuration);
    await shell("echo 'maintenance: true' >>/etc/nyx/nyx.yaml");
    await untilFileDiffers(true);
    await type('nyxctl config show --output /etc/nyx/nyx.yaml');
    await untilFileDiffers(false);
  });

  it('acknowledge maintenance mode', async () => {
    await type('nyxctl maintenance on');
    const problem = { PROBLEM: /^maintenance-\w+/m.exec(await type('nyxctl ack'))?.[0] ?? '' };
    await says('nyxctl ack PROBLEM --reason TEXT', 'acknowledged', { ...problem, TEXT: 'planned' });
    expect(await type('nyxctl ack', {}, SECONDARY)).toMatch(/acknowledged by .*: planned/);
    await says('nyxctl unack PROBLEM', 'withdrew', problem);
    expect(await shell('nyxctl audit')).toContain(problem.PROBLEM);
    await says('nyxctl maintenance off', 'no resources moved');
  });

  it('send a test message', async () => {
    await type("nyxctl alert add chat mattermost webhook='{ secret: mattermost }'");
    await says('nyxctl alert list', /^chat +mattermost +service-down,service-back/m);
    await says('nyxctl alert test chat', 'chat');
    await says('nyxctl alert test ALERT', 'chat', { ALERT: 'chat' });
  });

  it('put a node in standby and move a service', async () => {
    const inStandby = async () => (await api().status()).nodes.filter((node) => node.state === 'standby').length;
    await says('nyxctl standby nyx-primary', /res_nginx +nyx-primary → nyx-secondary/);
    await type('nyxctl unstandby nyx-primary');
    expect(await placeOf('res_nginx')).toBe(SECONDARY);
    const banned = { RESOURCE: 'nyx-service', NODE: SECONDARY };
    await says('nyxctl ban RESOURCE NODE', /res_nginx +nyx-secondary → nyx-primary/, banned);
    expect(await shell('! nyxctl move nyx-service 2>&1', PRIMARY)).toMatch(/cannot move .*constraint.*nyx-secondary/);
    await type('nyxctl unban RESOURCE NODE', banned);
    for (const node of [SECONDARY, PRIMARY])
      await type('nyxctl move RESOURCE [NODE]', { RESOURCE: 'nyx-service', '[NODE]': node });
    expect(await placeOf('res_nginx')).toBe(PRIMARY);
    for (const [there, back, word] of [
      ['nyxctl standby NODE', 'nyxctl unstandby NODE', 'NODE'],
      ['nyxctl standby NODE...', 'nyxctl unstandby NODE...', 'NODE...'],
      ['nyxctl standby alpha', 'nyxctl unstandby alpha', 'alpha'],
      ['nyxctl standby secondary', 'nyxctl unstandby --all', 'secondary'],
    ] as const) {
      await type(there, { [word]: SECONDARY });
      expect(await inStandby(), there).toBe(1);
      await type(back, back.endsWith(word) ? { [word]: SECONDARY } : {});
      expect(await inStandby(), back).toBe(0);
    }
  });

  it('stop and start a resource, and use maintenance mode', async () => {
    await type('nyxctl stop RESOURCE', { RESOURCE: 'web' });
    expect(await placeOf('home')).toBeNull();
    await type('nyxctl start RESOURCE', { RESOURCE: 'web' });
    await says('nyxctl restart RESOURCE', /home +restarted/, { RESOURCE: 'web' });
    await type('nyxctl maintenance on --reason "upgrade of the database"');
    await says('nyxctl status', /^[^\n]*maintenance.*upgrade\s+of\s+the\s+database/s);
    await type('nyxctl maintenance off');
    expect((await api().status()).overrides).toEqual([]);
  });

  it('clear failures', async () => {
    await shell('kill "$(cat /run/nginx.pid)"');
    await cluster().untilStatus(
      'the failure',
      DEADLINE_MS,
      (status) => isServing(status) && status.failures.length > 0,
    );
    await type('nyxctl cleanup res_nginx');
    expect((await api().status()).failures).toEqual([]);
    await type('nyxctl cleanup RESOURCE', { RESOURCE: 'web' });
    await type('nyxctl cleanup --node NODE', { NODE: PRIMARY });
    await type('nyxctl cleanup [RESOURCE]', { '[RESOURCE]': 'data' });
    await goesOn('nyxctl events --follow', 'on trial', `${pages.take('nyxctl cleanup')} --reason 'on trial'`);
    await says('nyxctl events --since 1min', 'on trial', { '1min': '1h' });
  });

  it('add, sign out and delete users', async () => {
    const setPassword = (line: string, here: Words = {}) => shell(`echo 'long enough' | ${pages.take(line, here)}`);
    await setPassword('nyxctl user add');
    await setPassword('nyxctl user add [USER]', { '[USER]': 'bob' });
    await setPassword('nyxctl user password');
    await setPassword('nyxctl user add alice --role viewer');
    await setPassword('nyxctl user password [USER]', { '[USER]': 'bob' });
    await says('nyxctl console', ':2224/#code=');
    await says('nyxctl console [USER]', ':2224/#code=', { '[USER]': 'bob' });
    await type('nyxctl user sign-out USER', { USER: 'alice' });
    await type('nyxctl user remove USER', { USER: 'bob' });
    await type('nyxctl user role alice operator');
    await says('nyxctl user list', /\nhacluster +administrator .*\nalice +operator .*\n$/);
    await type('(umask 077; nyxctl token create deploy --user alice --role operator --expires 90d > deploy.token)');
    await says('nyxctl user remove USER', 'Revoked tokens: deploy', { USER: 'alice' });
  });

  it('withdraw an invitation that another node has created', async () => {
    const { id } = JSON.parse(await shell('nyxctl invitation create --json', SECONDARY));
    await says('nyxctl invitation list', id);
    await type('nyxctl invitation remove ID', { ID: id });
    await says('nyxctl invitation list', 'no invitations');
  });

  it('give a remote client access with a token', async () => {
    await type('(umask 077; nyxctl token create alice --role administrator > alice.token)');
    const fingerprint = (await type('nyxctl certificate fingerprint')).split(' ')[0] ?? '';
    await shell(`echo ${(await shell('cat alice.token')).trim()} >alice.token`, CLIENT_NAME);
    const line = 'nyxctl status --url https://nyx-primary:2224 --token-file alice.token --fingerprint 667C8F7C…';
    expect(await type(line, { '667C8F7C…': fingerprint }, CLIENT_NAME)).toContain('res_nginx');
    const token = (await type('nyxctl token create prometheus --role viewer')).trim();
    await says('nyxctl certificate show', 'BEGIN CERTIFICATE');
    await type('nyxctl certificate show > nyx-authority.pem');
    const scrape = `curl -sSf --cacert nyx-authority.pem -H 'Authorization: Bearer ${token}' --connect-to ::${PRIMARY}: https://nyx.invalid:2224/metrics`;
    expect(await shell(scrape)).toContain('nyx_');
    await type('nyxctl token remove NAME', { NAME: 'alice' });
    expect((await type('nyxctl token list')).match(/alice|prometheus/g)).toEqual(['prometheus']);
  });

  it('set, list and remove a secret, and restart no resource that uses one', async () => {
    await says('nyxctl secret set pdu', 'Stored the secret pdu', { nyxctl: 'echo hidden-value | nyxctl' });
    await says('nyxctl secret list', /^mattermost +by hand +res_mattermost.*\npdu +\d.* UTC +- +-$/m);
    await says('nyxctl secret remove NAME', 'Removed the secret pdu', { NAME: 'pdu' });
    await shell('test ! -e /etc/nyx/secrets/pdu', SECONDARY);
    const starts = () => shell("nyxctl events --since 0 | grep -c 'start.*res_mattermost\\|res_mattermost.*start'");
    const before = await starts();
    await says('nyxctl secret set NAME', 'res_mattermost was not restarted', {
      NAME: 'mattermost',
      nyxctl: 'echo "$(cat /etc/nyx/secrets/mattermost)#changed" | nyxctl',
    });
    await shell('cut -d# -f1 /etc/nyx/secrets/mattermost | nyxctl secret set mattermost', SECONDARY);
    expect(await starts()).toBe(before);
  });

  it('install a site certificate for the cluster or for one node, and remove it', async () => {
    const request = 'openssl req -x509 -newkey rsa:2048 -nodes -keyout privkey.pem -out fullchain.pem';
    const visit = `curl -s --cacert fullchain.pem https://${PRIMARY}:2224/healthz || echo refused`;
    const install = 'nyxctl certificate install --cert fullchain.pem --key privkey.pem';
    const create = (node: string) => shell(`${request} -subj /CN=site -addext subjectAltName=DNS:${PRIMARY}`, node);
    await create(SECONDARY);
    await type(install, {}, SECONDARY);
    await waitFor('the other node presents it', DEADLINE_MS, async () =>
      (await shell(visit, SECONDARY)).includes('ok'),
    );
    await create(PRIMARY);
    await type(`${install} --this-node`);
    expect(await shell(visit)).toContain('ok');
    const views = await shell('curl -sSf --unix-socket /run/nyx/api.sock http://localhost/api/v1/views');
    expect(JSON.parse(views).views).toMatchObject([{ status: { seenBy: SECONDARY } }]);
    await type('nyxctl certificate remove');
    expect(await shell(visit)).toContain('refused');
  });

  it('install bash completion', async () => {
    const tabulator = 'COMP_LINE="nyxctl why res_n"; COMP_POINT=16; _nyxctl nyxctl res_n; echo "$COMPREPLY"';
    expect(await shell(`${pages.take('source <(nyxctl completion)')}; ${tabulator}`)).toBe('res_nginx\n');
    await shell('mkdir -p /etc/bash_completion.d');
    await type('nyxctl completion > /etc/bash_completion.d/nyxctl');
    expect(await shell(`source /etc/bash_completion.d/nyxctl; ${tabulator}`)).toBe('res_nginx\n');
  });

  it('create a key, and rotate the cluster key', async () => {
    await type('nyxctl key generate', {}, CLIENT_NAME);
    expect(await shell('stat --format=%a /etc/nyx/cluster.key', CLIENT_NAME)).toBe('600\n');
    const before = await shell('cat /etc/nyx/cluster.key', SECONDARY);
    await type('nyxctl key rotate');
    expect(await shell('cat /etc/nyx/cluster.key', SECONDARY)).not.toBe(before);
    await says('nyxctl reload', 'No changes');
  });

  it('show the agent logs of both nodes', async () => {
    await says('nyxctl logs nyx-service', /of res_nginx: ok/);
    await says('nyxctl logs res_nginx --node nyx-secondary --since 1h --lines 20', /nyx-secondary .* of res_nginx/);
  });

  it('show the audit trail of both nodes', async () => {
    await shell(
      `export SUDO_USER=alice; nyxctl backup - >/dev/null; nyxctl --socket /run/none reload; ! nyxctl standby nowhere`,
      SECONDARY,
    );
    await says('nyxctl audit', /rotateKey: ok .* on nyx-primary/);
    await says('nyxctl audit --failed --since 1h', /NYX_CLUSTER_UNKNOWN_NODE +alice \(socket\) on nyx-secondary/);
    const { records, missingNodes } = JSON.parse(await type('nyxctl audit --user alice --json'));
    expect(records.slice(-3, -1)).toMatchObject([{ action: 'backup' }, { action: 'reloadFiles', node: SECONDARY }]);
    expect(missingNodes).toEqual([]);
  });

  it('set the expected votes with majority quorum', async () => {
    await type('nyxctl node add nyx-third id=3 links=[10.0.1.3,10.77.1.3]', { 'id=3': 'id=4 votes=0' });
    for (const node of cluster().nodes) await expect.poll(() => shell('nyxctl quorum', node)).not.toContain('two-node');
    const outvoted = await cluster().nyxctl(PRIMARY, 'node', 'set', 'nyx-third', 'votes=2');
    expect(outvoted).toMatchObject({ status: 4, stderr: expect.stringContaining('Start the missing nodes first') });
    await type('nyxctl votes expect VOTES', { VOTES: '3' });
    await says('nyxctl votes expect VOTES', '"changed": false', { VOTES: '3 --json' });
    await says('nyxctl quorum', '2 of 3');
    await type('nyxctl votes expect VOTES', { VOTES: '2' });
    await type('nyxctl node remove nyx-third');
    for (const node of cluster().nodes) await expect.poll(() => shell('nyxctl quorum', node)).toContain('two-node');
  });

  it('measure the fence devices of a node in standby', async () => {
    await type('nyxctl standby nyx-secondary');
    await says('nyxctl fence-device measure nyx-secondary', 'nyx-secondary has rejoined', { measure: 'measure --yes' });
    await says('nyxctl fence-device measure NODE', 'has been measured', { NODE: SECONDARY });
    await type('nyxctl unstandby nyx-secondary');
  });

  it('stop the cluster, cut the power of all hosts, and start it again', async () => {
    const { lab, nodes } = cluster();
    const { lastEvent } = await api().status();
    await says('nyxctl cluster stop --all', 'cluster is stopped', { '--all': '--all --yes' });
    for (const node of nodes) await lab.kill(node);
    for (const node of nodes) await lab.start(node);
    await expect
      .poll(
        () =>
          api()
            .status()
            .then(Boolean, () => false),
        { timeout: DEADLINE_MS },
      )
      .toBe(true);
    await type('nyxctl cluster start --all');
    await cluster().untilServing(DEADLINE_MS);
    expect((await api().events(lastEvent)).events.filter(({ kind }) => kind.startsWith('fencing-'))).toEqual([]);
  });

  it('fence a node, and power it on', async () => {
    await type('nyxctl node fence NODE --confirm=NODE', { NODE: SECONDARY });
    expect(await cluster().lab.machine(SECONDARY)).toMatchObject({ power: 'off' });
    // If the node is found off before the agent returns, the agent's order stays unsettled for a while.
    await expect.poll(async () => JSON.stringify((await api().status()).verdict)).toContain('"power-on"');
    await type('nyxctl node power-on NODE', { NODE: SECONDARY });
    expect(await cluster().lab.machine(SECONDARY)).toMatchObject({ power: 'on' });
    await cluster().bringBack(SECONDARY);
  });

  it.each([
    ['nyxctl recover --confirm=nyx-primary', PRIMARY, SECONDARY, {}],
    ['nyxctl recover --confirm=NAME', SECONDARY, PRIMARY, { NAME: SECONDARY }],
  ])('recover from a dead node whose fence device fails: %s', async (line, dead, survivor, here) => {
    const { lab } = cluster();
    await lab.request({ command: 'fencing', works: false });
    await lab.kill(dead);
    await expect.poll(() => type('nyxctl recover', {}, survivor)).toContain(`nyxctl recover --confirm=${dead}`);
    await type(line, here, survivor);
    expect(await shell('nyxctl audit 2>&1', survivor)).toContain(`${dead} did not answer`);
    expect(await cluster().activeNode()).toBe(survivor);
    await lab.request({ command: 'fencing', works: true });
    await cluster().bringBack(dead);
  });

  it('list the outages', async () => {
    await expect.poll(() => type('nyxctl outages')).toContain('nyx-primary stopped responding');
    const [, id = ''] = [...(await shell('nyxctl outages')).matchAll(/^(\d+) .*stopped responding/gm)].at(-1) ?? [];
    expect(await type('nyxctl outages 65', { 65: id })).toContain('an operator confirmed');
  });

  it('announce a restart, and leave', async () => {
    await type('nyxctl announce-restart');
    await says('nyxctl daemon stop', 'has left');
    await expect.poll(() => cluster().activeNode().catch(String)).toBe(SECONDARY);
  });

  it('have all been run', () => {
    expect(pages.left).toEqual([]);
  });
});
