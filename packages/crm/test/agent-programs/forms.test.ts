/** The output that agents expect of Pacemaker's commands. `debian-agents.test.ts` checks that no call is missing. */

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { FEATURE_SET } from '../../../agents/src/core/ocf-environment.ts';
import { document, GROUP } from '../core/two-nodes.ts';
import { reached } from '../io/managers-on-rings.ts';
import { ProgramFixture } from './program-fixture.ts';

/** A shell command to run on alpha, its expected output, and its exit code if that is not 0. */
type Step = readonly [line: string, stdout: string | RegExp, exitCode?: number];

const NOT_SET = 105;
const REPLICATION = 'crm_attribute --type crm_config --name web_REPL_INFO -s mysql_replication';
const BASELINE = '$HA_SBIN_DIR/crm_attribute -l reboot -N alpha -n web-master-baseline';

const DRBD_ATTRIBUTES =
  "/cib/status/node_state[@id='1']/transient_attributes/instance_attributes/nvpair[starts-with(@name,'drbd-promotion-score-')]";

/** The calls of each agent, in the order it makes them. The calling agent's resource is `web`. */
const CALLS: Readonly<Record<string, readonly Step[]>> = {
  'ocf-shellfuncs': [
    ['pacemakerd -$', /^Pacemaker [2-9]\.\d+\.\d+\n/],
    ['crm_node -n', 'alpha\n'],
    ['$HA_SBIN_DIR/crm_attribute -p -v 5', ''],
    ['$HA_SBIN_DIR/crm_attribute -p -G -q', '5\n'],
    ['$HA_SBIN_DIR/crm_attribute -p -G -N beta', '', NOT_SET],
    ['$HA_SBIN_DIR/crm_attribute -p -v -INFINITY -N beta', ''],
    ['$HA_SBIN_DIR/crm_attribute -p web -N beta -G -q', '-INFINITY\n'],
    ['$HA_SBIN_DIR/crm_attribute -p -D', ''],
    ['$HA_SBIN_DIR/crm_attribute -p -D', ''],
    ['$HA_SBIN_DIR/crm_master -l reboot -G -q', '', NOT_SET],
    ['$HA_SBIN_DIR/cibadmin -Q', /<cib [^>]*validate-with="[^"]+"/],
    ['CIB_file=/dev/null $HA_SBIN_DIR/crm_mon -1X', /<crm_mon /],
  ],
  'azure-events': [
    ['crm_attribute --name azName --update nyx-vm-1 --node alpha', ''],
    ['crm_attribute --name hostName_nyx-vm-1 --update alpha --type crm_config', ''],
    ['crm_attribute --name azName --query --quiet --default "" --node alpha', 'nyx-vm-1\n'],
    ['crm_attribute --name hostName_nyx-vm-1 --query --quiet --default "" --type crm_config', 'alpha\n'],
    ['crm_attribute --name lastDocVersion --query --quiet --default "" --node alpha', '\n'],
    ['crm_attribute --name azName --delete --node alpha', ''],
    ['crm_node --list', '1 alpha member\n2 beta member\n'],
    ['crm_resource --list-operations -N alpha', /^web\t\(ocf:heartbeat:nginx\).*web_start.*: complete$/m],
    ['crm_simulate -Ls', 'Transition Summary:\n'],
  ],
  'controld (Pacemaker)': [
    ["stonith_admin -H '*' --output-as xml", /^(?!.*extended-status="pending").*<list /s],
    ['stonith_admin --history=beta --output-as=xml | grep -c "<list name=.*count=\\"0\\""', '1\n'],
    ['crm_mon --output-as=xml --exclude=all --include=options | grep -c "<cluster_options"', '1\n'],
  ],
  'conntrackd, SAPInstance': [
    ['$HA_SBIN_DIR/crm_master -Q -l reboot -v 1000', ''],
    ['$HA_SBIN_DIR/crm_master -v INFINITY -l reboot', ''],
    ['$HA_SBIN_DIR/crm_master -G -q', 'INFINITY\n'],
    ['crm_attribute -n runs_ers_NYX -v 1 -l reboot', ''],
    ['crm_attribute -n runs_ers_NYX -l reboot', 'scope=status  name=runs_ers_NYX value=1\n'],
  ],
  db2: [
    ['crm_node -l', '1 alpha member\n2 beta member\n'],
    ['crm_attribute -l forever --node=beta -n db2hadr_fal -v S0000001.LOG', ''],
    ['crm_attribute -l forever -n db2hadr_fal -G --quiet', '', NOT_SET],
  ],
  'ethmonitor, ovsmonitor': [
    ['attrd_updater -n ethmonitor-eth0 -v 1', ''],
    ['attrd_updater -n ethmonitor-eth0 -Q', 'name="ethmonitor-eth0" host="alpha" value="1"\n'],
    ['attrd_updater -D -n ethmonitor-eth0', ''],
    ['attrd_updater -n ethmonitor-eth0 -Q', '', NOT_SET],
  ],
  galera: [
    ['$HA_SBIN_DIR/crm_attribute -N beta -l reboot --name "web-bootstrap" -v "true"', ''],
    ['$HA_SBIN_DIR/crm_attribute -N beta -l reboot --name "web-bootstrap" --quiet', 'true\n'],
    ['$HA_SBIN_DIR/crm_attribute -N beta -l reboot --name "web-bootstrap" -D', ''],
    ['$HA_SBIN_DIR/crm_node -p | wc -w', '2\n'],
    ['$HA_SBIN_DIR/crm_node -q', '1\n'],
    ['crm_mon -1X | grep -c "<node name=.*unclean=\\"false\\".* type=\\"member\\""', '2\n'],
    [
      'crm_mon -1 --output-as=xml',
      /<resource id="web".* role="Started".* active="true".* orphaned="false".* failed="false"/,
    ],
  ],
  'machine-info, SysInfo, openstack-info, lxd-info': [
    ['$HA_SBIN_DIR/attrd_updater -d 0s -S status -n machines -v 3', ''],
    ['$HA_SBIN_DIR/attrd_updater -d 0 -n openstack_id -v "b1946ac9"', ''],
    [
      '$HA_SBIN_DIR/attrd_updater --query -n openstack_id -N alpha',
      'name="openstack_id" host="alpha" value="b1946ac9"\n',
    ],
    ['$HA_SBIN_DIR/attrd_updater -d 0s -D -S state -n machines', ''],
  ],
  mariadb: [
    ['$HA_SBIN_DIR/attrd_updater -p -n web-gtid -U 0-1-100', ''],
    ['$HA_SBIN_DIR/attrd_updater -p -N alpha -n web-gtid -Q', 'name="web-gtid" host="alpha" value="0-1-100"\n'],
    ['$HA_SBIN_DIR/attrd_updater -p -N beta -n web-gtid -Q', '', NOT_SET],
    ['$HA_SBIN_DIR/attrd_updater -n web-gtid -N alpha -D', ''],
    ['$HA_SBIN_DIR/attrd_updater -p -N alpha -n web-gtid -Q', '', NOT_SET],
  ],
  'mpathpersist, sg_persist': [
    ['$HA_SBIN_DIR/crm_node -i', '1\n'],
    ['crm_attribute --lifetime=reboot --name=master-web --node=alpha --update=7', ''],
    ['crm_attribute --lifetime=reboot --name=pending-master-web --node=alpha --update=""', ''],
    ['crm_attribute --lifetime=reboot --name=master-web --node=alpha --query --quiet', '7\n'],
    ['crm_attribute --lifetime=reboot --name=pending-master-web --node=alpha --query --quiet', '\n'],
    ['crm_attribute --lifetime=reboot --name=master-web --node=alpha --delete', ''],
  ],
  mysql: [
    [`${REPLICATION} -v "alpha|mysql-bin.000003|107"`, ''],
    [`${REPLICATION} --query  -q`, 'alpha|mysql-bin.000003|107\n'],
    ['$HA_SBIN_DIR/crm_attribute -N alpha  -l reboot --name readable -v 1', ''],
    ['$HA_SBIN_DIR/crm_attribute -N alpha  -l reboot --name readable --query -q', '1\n'],
    ['$HA_SBIN_DIR/crm_attribute -N alpha  -l forever -n web_mysql_master_IP -q -G', '', NOT_SET],
  ],
  NodeUtilization: [
    ['crm_attribute --quiet -t nodes --node "alpha" -z -n cpu', '', NOT_SET],
    ['crm_attribute -t nodes --node "alpha" -z -n cpu -v 8', ''],
    ['crm_attribute --quiet -t nodes --node "alpha" -z -n cpu', '8\n'],
  ],
  pgsql: [
    [`${BASELINE} -v 0000000003000060`, ''],
    [`${BASELINE} -G -q`, '0000000003000060\n'],
    [`${BASELINE} -D`, ''],
    ['$HA_SBIN_DIR/crm_attribute -l forever -N ALPHA -n web-data-status -v "LATEST"', ''],
    ['$HA_SBIN_DIR/crm_attribute -l forever -N alpha -n web-data-status -G -q', 'LATEST\n'],
    ['attrd_updater -n "web-receiver-status" -v "normal (master)"', ''],
    ['attrd_updater -n "web-receiver-status" -D', ''],
    ['crm_mon -1 --as-xml', /<node name="beta" .* online="true"/],
    ['$HA_SBIN_DIR/crm_resource -B -r $OCF_RESOURCE_INSTANCE -N beta -Q', ''],
    ['crm_mon -1 --as-xml | grep -c "<ban .*resource=\\"web\\" node=\\"beta\\""', '1\n'],
    ['$HA_SBIN_DIR/crm_resource --clear -r web -N beta', ''],
  ],
  'rabbitmq-cluster': [
    ['$HA_SBIN_DIR/crm_attribute -N alpha -l reboot --name rmq-node-attr-web -v rabbit@alpha', ''],
    [
      `cibadmin -Q --xpath "//node_state[@crmd='online']//nvpair[@name='rmq-node-attr-web']"`,
      /^<nvpair .*name="rmq-node-attr-web" value="rabbit@alpha"[^"]*\n$/,
    ],
    ['cibadmin -Q --xpath "//node_state//nvpair[@name=\'nothing\']"', '', NOT_SET],
    ['crm_mon -r --as-xml | grep -c "<node name=.* online=\\"true\\" standby=\\"false\\""', '2\n'],
  ],
  'rabbitmq-server-ha': [
    ['crm_master -N alpha -l reboot -v 1', ''],
    ['crm_node -l -p', 'alpha beta\n'],
    ["crm_attribute -N alpha -l reboot --name 'rabbit-master' --update 'true'", ''],
    [
      "crm_attribute -N alpha -l reboot --name 'rabbit-master' --query",
      'scope=status  name=rabbit-master value=true\n',
    ],
    ["crm_attribute -N alpha -l reboot --name 'rabbit-master' --delete", ''],
    ['attrd_updater -p --name "timeouts" --node "alpha" --update "2"', ''],
    ['attrd_updater -p --name "timeouts" --node "alpha" --query', 'name="timeouts" host="alpha" value="2"\n'],
  ],
  redis: [
    ['crm_attribute --type crm_config --name web_REPL_INFO -s redis_replication -v "alpha" -q', ''],
    ['crm_attribute --type crm_config --name web_REPL_INFO -s redis_replication --query  -q', 'alpha\n'],
    ['"$HA_SBIN_DIR/crm_master" -N "alpha" -l reboot -v 1000', ''],
    ['"$HA_SBIN_DIR/crm_master" -N "alpha" -l reboot -G --quiet', '1000\n'],
    ['"$HA_SBIN_DIR/crm_master" -N "alpha" -l reboot -D', ''],
    ['crm_attribute --node "alpha" -l forever --name web-tunnel-port --query -q', '', NOT_SET],
  ],
  'storage-mon': [
    ['attrd_updater -n "#health-web" -U "green" -d "5s"', ''],
    ['attrd_updater -n "#health-web" -Q', 'name="#health-web" host="alpha" value="green"\n'],
  ],
  'VirtualDomain, Xen': [
    ['crm_resource -Q -r $OCF_RESOURCE_INSTANCE -z -g cpu', '', NOT_SET],
    ['crm_resource -r $OCF_RESOURCE_INSTANCE -z -p cpu -v 2', ''],
    ['crm_resource -Q -r $OCF_RESOURCE_INSTANCE -z -g cpu', '2\n'],
    ['crm_resource --resource=$OCF_RESOURCE_INSTANCE --utilization --delete-parameter=cpu', ''],
    ['crm_attribute --type nodes --node alpha -n cores -G -q', '', NOT_SET],
  ],
  'drbd (drbd-utils)': [
    ['crm_master -Q -l reboot -v 10000', ''],
    ['crm_master -q -l reboot -G', '10000\n'],
    ['crm_resource --resource web --locate', 'resource web is running on: alpha\n'],
    ['crm_master -l reboot -D', ''],
  ],
  'drbd-attr (drbd-utils)': [
    ['attrd_updater -n drbd-promotion-score --update-both "STARTED at 2026-01-01" --delay 0', ''],
    ['attrd_updater -n drbd-promotion-score-r0 --update-both 10100 --delay 1', ''],
    ['crm_attribute --lifetime reboot --query --name drbd-promotion-score --quiet', 'STARTED at 2026-01-01\n'],
    ['until cibadmin -Q --xpath "$DRBD_ATTRIBUTES" >/dev/null 2>&1; do sleep 0.1; done', ''],
    ['cibadmin -Q --xpath "$DRBD_ATTRIBUTES"', /^<nvpair .*name="drbd-promotion-score-r0" value="10100".*\n$/],
    ['attrd_updater -n drbd-promotion-score-r0 --delete', ''],
    ['attrd_updater -n drbd-promotion-score-r0 --update-delay --delay 0', ''],
  ],
  'PostgreSQL Automatic Failover': [
    ['crm_master --lifetime forever --quiet --update 1001', ''],
    ['crm_master --lifetime forever --node "alpha" --quiet --get-value', '1001\n'],
    ['attrd_updater --private --lifetime reboot --name lsn_location-web --update "1#50331744"', ''],
    [
      'attrd_updater --private --lifetime reboot --name lsn_location-web --query',
      'name="lsn_location-web" host="alpha" value="1#50331744"\n',
    ],
    ['crm_node --partition', 'alpha beta\n'],
    ['attrd_updater --private --lifetime reboot --name lsn_location-web --delete', ''],
  ],
};

describe('Pacemaker commands used by agents', () => {
  const fixture = new ProgramFixture(['alpha', 'beta'], document());

  beforeAll(async () => {
    await Promise.all([fixture.boot('alpha'), fixture.boot('beta')]);
    await reached(
      () =>
        fixture.manager('alpha').status().settled && GROUP.every((each) => fixture.placesOf(each).join() === 'alpha'),
      () => fixture.describe(),
    );
    fixture.layOut();
    await fixture.loadQueryWorker('alpha');
    await fixture.listen('alpha');
  }, 60_000);

  afterAll(() => fixture.close());

  it.each(Object.entries(CALLS))('%s', async (_, steps) => {
    for (const [line, stdout, exitCode = 0] of steps) {
      const called = await fixture.run('alpha', line, { DRBD_ATTRIBUTES });
      const told = `${line}\n${called.stderr}`;
      expect(called.exitCode, told).toBe(exitCode);
      if (typeof stdout === 'string') expect(called.stdout, told).toBe(stdout);
      else expect(called.stdout, told).toMatch(stdout);
      if (exitCode === 0) expect(called.stderr, told).toBe('');
    }
  });

  it('accepts an attribute name that is also a JavaScript object property', async () => {
    const { exitCode } = await fixture.run('alpha', 'crm_attribute -n constructor -v 5 -l reboot');
    expect(exitCode).toBe(0);
  });

  it('reports the same feature set that agents get in their environment', async () => {
    const { stdout } = await fixture.run('alpha', 'cibadmin --query | head -n 1');
    expect(stdout).toContain(`crm_feature_set="${FEATURE_SET}"`);
  });

  it.each([
    ['crm_attribute --type tickets --name x -G', '--type tickets'],
    ['crm_attribute --pattern x -G', '--pattern'],
    ["crm_attribute -n $(printf '%0300d' 1) -v 1 -l reboot", 'the limit is 256'],
    ["crm_attribute -n x -v $(printf '%020000d' 1) -l reboot", 'the limit is 16384'],
    ['crm_attribute -n standby -N alpha -v on -l forever', 'nyxctl standby NODE'],
    ['crm_attribute -n maintenance-mode -v true', 'nyxctl maintenance on'],
    ['crm_mon -p /run/pid -d -i 15 -h /tmp/status.html', '-p'],
    ['cibadmin --modify -o constraints -X "<rsc_location/>"', '--modify'],
    ['crm_resource --resource web -p port -v 80', '--utilization'],
    ['crm_resource --resource web --meta -p target-role -v Stopped', '--meta'],
    ['crm_ticket -t site -g --force', 'does not provide'],
    ['crm_standby -v on', 'does not provide'],
    ['stonith_admin --list-installed', '--list-installed'],
    ["stonith_admin --history '*'", 'nyxctl events'],
  ])('rejects an unsupported call and names the problem: %s', async (line, words) => {
    const { exitCode, stderr } = await fixture.run('alpha', line);
    expect([exitCode, stderr]).toEqual([64, expect.stringContaining(words)]);
  });
});
