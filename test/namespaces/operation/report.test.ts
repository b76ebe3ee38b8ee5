import { describe, expect, it } from 'vitest';
import { waitFor } from '../../../tools/lab/deadline.ts';
import { WEBHOOK_URL } from '../../../tools/lab/topology.ts';
import { Share } from '../../documentation/shares.ts';
import { DEADLINE_MS, otherThan, outputOf, useCluster } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';

const pages = new Share('report');

/** A report runs with low priority, so it can take long on a busy machine. */
const LONG = '--timeout 10min';
const INLINE = { old: 'Qz7-old', current: 'Wx9-current', hook: 'k3hookpath9z' };
const FILE_SECRET = 'Jv5-in-a-file';

/** An init script that prints secrets without saying what they are. */
const TALKATIVE_AGENT = `#!/bin/sh
case $1 in
  start) echo 'agent begins'; cat /var/planted; cat /var/planted >&2; touch /run/talkative ;;
  stop) rm -f /run/talkative ;;
  status) test -e /run/talkative || exit 3 ;;
esac`;

describe.skipIf(!canMakeNodes)('nyxctl report', () => {
  const cluster = useCluster({ isWatched: false });
  const secrets = [...Object.values(INLINE), FILE_SECRET, WEBHOOK_URL];
  let [failed, survivor] = ['', ''];

  const sh = (node: string, script: string) => outputOf(cluster(), node, 'sh', '-ec', `cd /tmp\n${script}`);
  const read = (node: string, file: string) => sh(node, `cat unpacked/${file}`);

  /** Creates and unpacks a report, checks that it has no secret, and returns its timeline. */
  async function report(node: string, line = 'nyxctl report'): Promise<string> {
    await sh(
      node,
      `rm -rf unpacked *.tar.gz; ${pages.take(line)} ${LONG}; mkdir unpacked; tar -xf *.tar.gz -C unpacked --strip-components=1`,
    );
    const everything = await sh(node, 'find unpacked -type f -exec cat {} +');
    expect(secrets.filter((secret) => everything.includes(secret))).toEqual([]);
    return read(node, 'timeline.txt');
  }

  it('has secrets in the configuration, its history and the logs to begin with', async () => {
    failed = await cluster().activeNode();
    survivor = otherThan(cluster(), failed);
    const hook = `${WEBHOOK_URL}?${INLINE.hook}`;
    const generated = await sh(
      survivor,
      `{ echo a-long-console-password | nyxctl user add alice
        nyxctl alert add pager ocf program=/bin/true parameters.password=${INLINE.old}
        nyxctl alert set pager parameters.password=${INLINE.current}
        nyxctl resource set res_mattermost 'webhook=${hook}' --yes; } >&2
      nyxctl token create support
      tail -n 1 /etc/nyx/cluster.key
      for field in passwordDigest sessionSecret; do
        grep -aoP "$field\\":\\"\\K[^\\"]+" /var/lib/nyx/manager/state.log | tail -n 1
      done`,
    );
    const tlsKey = await sh(survivor, 'openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256');
    expect([generated.split('\n').length, tlsKey]).toEqual([4, expect.stringContaining('\n')]);
    const planted = [INLINE.old, INLINE.current, hook, FILE_SECRET, generated, tlsKey].join('\n');
    const [token = '', ...others] = generated.split('\n');
    secrets.push(...others);
    for (const node of cluster().nodes) {
      await cluster().lab.exec(node, ['tee', '/var/planted'], planted);
      await cluster().lab.exec(node, ['tee', '/etc/init.d/talkative'], TALKATIVE_AGENT);
      await sh(node, `chmod +x /etc/init.d/talkative; umask 077; echo ${FILE_SECRET} >/etc/nyx/secrets/other`);
    }
    await sh(survivor, 'nyxctl resource add talkative lsb:talkative --group nyx-service');
    await expect
      .poll(async () => {
        const log = await sh(failed, 'cat /var/lib/nyx/log/*');
        return secrets.filter((secret) => !log.includes(secret));
      })
      .toEqual([]);
    // A token or a private key never reaches the log, but the report must not take it from another file either.
    expect(await sh(failed, 'cat /var/lib/nyx/log/*')).not.toContain(token);
    secrets.push(token, ...tlsKey.split('\n').slice(1, 3));
  });

  it('explains a failover while the failed node is down', async () => {
    await cluster().lab.kill(failed);
    await cluster().untilStatus(
      'the failover',
      DEADLINE_MS,
      ({ resources, settled }) => settled && resources.some(({ id, node }) => id === 'talkative' && node === survivor),
    );
    const timeline = await report(survivor);
    expect(timeline).toContain(`${failed}: Nothing was collected: it is not a member of the ring`);
    const steps = [
      '== Timeline',
      `forming a new ring [^\\n]*failed: ${failed}`,
      `reports ${failed} as fenced`,
      'start of res_nginx',
    ];
    expect(timeline).toMatch(new RegExp(steps.join('.*'), 's'));
    expect(await sh(survivor, 'stat -c %a *.tar.gz; tar -tf *.tar.gz')).toMatch(/^600\n[^/]+\/timeline.txt\n/);
  });

  it('includes the records that a node wrote before it was killed', async () => {
    await cluster().bringBack(failed);
    const timeline = await report(survivor, 'nyxctl report outage.tar.gz --since 2h');
    expect(timeline).not.toContain('Nothing was collected');
    expect(timeline).toContain('no record of a graceful shutdown');
    expect(await read(survivor, `nodes/${failed}/black-box.log`)).toMatch(/nyxd started.*has formed.*nyxd started/s);
    expect(await read(survivor, `nodes/${failed}/agent-output.log`)).toMatch(
      /start of talkative: agent begins .*\n.* start of talkative: REDACTED/,
    );
    expect(await read(survivor, `nodes/${failed}/configuration/*.yaml`)).toContain('password: REDACTED');
    expect(JSON.parse(await read(survivor, `nodes/${survivor}/doctor.json`)).nodes).toContain(survivor);
  });

  it('saves a state in which a redacted parameter causes no restart', async () => {
    const offline = (line: string) => sh(survivor, `${line} --socket /nonexistent`);
    expect(await offline(pages.take('nyxctl why res_nginx --report outage.tar.gz'))).toContain(survivor);
    const line = pages.take('nyxctl what-if node nyx-primary lost --report outage.tar.gz --run', {
      'nyx-primary': survivor,
    });
    expect(await offline(line)).toMatch(new RegExp(`res_nginx.*${failed}`));
    const { actions } = JSON.parse(await offline('nyxctl what-if --report unpacked/state.json --graph json'));
    expect(actions).not.toContainEqual(expect.objectContaining({ kind: 'stop' }));
  });

  it('neither replaces a file nor follows a symbolic link', async () => {
    await expect(sh(survivor, 'nyxctl report outage.tar.gz')).rejects.toThrow('NYX_CLI_FILE_EXISTS');
    await expect(sh(survivor, 'ln -s target link; nyxctl report link')).rejects.toThrow('NYX_CLI_FILE_EXISTS');
  });

  it("collects both nodes while a peer's manager or the local manager is down", async () => {
    // Maintenance mode prevents fencing, and the broken file prevents a restart.
    await sh(survivor, 'nyxctl maintenance on');
    await sh(failed, `echo '{ password: ${INLINE.current}' >/etc/nyx/nyx.yaml; pkill -9 -f 'nyx-[m]anager'`);
    for (const node of [survivor, failed]) {
      const timeline = await report(node);
      expect(timeline).toContain(`${failed}: The manager's status could not be collected`);
      expect(timeline).toContain(`${failed}: nyx.yaml could not be collected`);
      expect(await read(node, `nodes/${failed}/nyxd.log`)).toContain('the manager exited');
      expect(await read(node, `nodes/${failed}/state.json`)).toContain('res_nginx');
      expect(await read(node, 'status.txt')).toContain('res_nginx');
    }
  });

  it('collects this host while nyxd cannot start, and says why', async () => {
    await sh(failed, `pkill -9 -f 'nyxd[.]js'`);
    await waitFor('a failed start', DEADLINE_MS, async () =>
      (await sh(failed, 'cat /var/lib/nyx/log/nyxd.log')).includes('fatal'),
    );
    const timeline = await report(failed);
    expect(timeline).toContain('nyxd is not responding on this host');
    expect(timeline).toMatch(/fatal: nyxd cannot start.*nyx.yaml/);
    expect(timeline).toMatch(/ event .*talkative/);
  });

  it('has run its documented command lines', () => {
    expect(pages.left).toEqual([]);
  });
});
