/**
 * Runs a cluster as its operators would, and writes the files of a recording. `record.ts` starts this program in the tree
 * of the release, with the output directory and a directory for the lab.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { MountedDevices } from '../../packages/agents/src/host/mounted-devices.ts';
import { encodeManagerMessage } from '../../packages/crm/src/io/codec.ts';
import { bringUp } from '../../tools/lab/bring-up.ts';
import { DEADLINE_MS, waitFor } from '../../tools/lab/deadline.ts';
import { LabDirectory } from '../../tools/lab/lab-directory.ts';
import { LabWitness } from '../../tools/lab/witness.ts';
import { documentedConfigurations } from './documented-configurations.ts';
import { contentOf, ETC, type Format, LARGER_CLUSTER, MOUNT_POINT, MOUNTS, READERS, ringStoreIn } from './readers.ts';
import { NODES, PASSWORD } from './recordings.ts';

const REPOSITORY = join(import.meta.dirname, '..', '..');
const [output = '', labDirectory = ''] = process.argv.slice(2);
const [FIRST, SECOND] = NODES;
/** All machines of the lab share this directory. */
const OUT = '/run/nyx-lab/shared/recording';
const CURL = 'curl -fsSk https://127.0.0.1:2224';

/** The reference stack, and a promotable clone with an address, like a database. */
const configuration = readFileSync(join(REPOSITORY, 'tools/lab/clusters/reference.yaml'), 'utf8')
  .replace('timing: wide-area', 'timing: vm')
  .replace('  nyx-service:\n', '$&    clients: http://192.168.2.235/\n')
  .replace(
    'constraints:\n',
    `  database: { promotable: {}, primitive: { agent: ocf:heartbeat:Stateful } }
  database-ip: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.236, cidr_netmask: 24, nic: enp2s0 } }
$&  - { colocate: database-ip, with: promoted database }
`,
  );

const lab = await bringUp(new LabDirectory(labDirectory), {
  nodes: 2,
  fencingTakesSeconds: 0,
  configuration,
  owned: true,
});

async function run(machine: string, script: string): Promise<void> {
  process.stdout.write(`${machine}# ${script}\n`);
  const { status, stdout, stderr } = await lab.exec(machine, ['sh', '-ec', script]);
  if (status !== 0) throw new Error(`the command failed with ${status}:\n${stdout}${stderr}`);
}

const until = (node: string, script: string) =>
  waitFor(
    script,
    DEADLINE_MS,
    async () => (await lab.exec(node, ['sh', '-ec', script])).status === 0,
    async () => (await lab.exec(node, ['nyxctl', 'status'])).stdout,
    500,
  );

const untilSettled = (online: number, node: string = FIRST) =>
  waitFor(`${online} online nodes`, DEADLINE_MS, async () => {
    const status = await lab
      .api(node)
      .status()
      .catch(() => null);
    return status?.settled && status.nodes.filter(({ state }) => state === 'online').length === online;
  });

const copy = (node: string, name: string, paths: string) =>
  run(node, `mkdir -p ${OUT}/${name}; tar --create --format=posix ${paths} | tar --extract --directory ${OUT}/${name}`);

async function administer(): Promise<void> {
  const { server } = await LabWitness.begin(lab);
  const script = `
    nyxctl witness add ${server.url} --store-fingerprint ${server.fingerprint} --no-watchdog --secret witness --yes </etc/nyx/secrets/witness
    for user in hacluster:administrator alice:operator vera:viewer; do
      echo '${PASSWORD}' | nyxctl user add \${user%:*} --role \${user#*:}
    done
    nyxctl token create prometheus >${OUT}/token
    nyxctl token create deploy --user alice --role operator --expires 90d
    echo first | nyxctl secret set bmc; echo 'zweites Passwört' | nyxctl secret set bmc
    echo unused | nyxctl secret set removed; nyxctl secret remove removed
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 36500 -subj /CN=nyx.example.org \\
      -addext subjectAltName=DNS:nyx.example.org -addext basicConstraints=CA:FALSE -keyout /tmp/key -out /tmp/certificate
    nyxctl certificate install --cert /tmp/certificate --key /tmp/key
    nyxctl alert add chat mattermost webhook='{ secret: mattermost }' --yes
    nyxctl defaults set stickiness=200 --yes --reason '切り戻しをしない'
    nyxctl resource add batch ocf:heartbeat:Dummy --yes; nyxctl ban batch ${SECOND} --yes
    nyxctl resource add idle ocf:heartbeat:Delay startdelay=10 stopdelay=0 mondelay=0 --yes --no-wait`;
  await run(FIRST, script);
}

/** Copies the run directory while an agent is starting a resource. */
async function catchOperation(): Promise<void> {
  await run(FIRST, `nyxctl stop idle; nyxctl ban idle ${SECOND} --yes; nyxctl start idle --no-wait`);
  await until(FIRST, `grep -rq '"action":"start".*"pid":[0-9]' /run/nyx/operations`);
  await copy(FIRST, FIRST, '/run/nyx/operations /run/nyx/checkpoint-*');
  await run(FIRST, 'nyxctl stop idle --reason "not needed until April"');
}

async function failOver(): Promise<void> {
  await run(FIRST, `nyxctl standby ${FIRST} --yes; nyxctl unstandby ${FIRST}`);
  await untilSettled(2);
  await lab.kill(SECOND);
  await until(FIRST, `curl -fsm 2 http://192.168.2.235/ | grep ${FIRST}`);
  if ((await lab.machine(SECOND)).pid === null) await lab.start(SECOND);
  await untilSettled(2);
  await until(FIRST, 'grep -q seq /var/lib/nyx/api/outages.json');
}

async function collect(): Promise<void> {
  const script = `cd ${OUT}
    ${CURL}/api/v1/session --json '${JSON.stringify({ name: 'alice', password: PASSWORD })}'
    ! ${CURL}/api/v1/session --json '{"name":"vera","password":"not her password"}'
    nyxctl maintenance on batch --reason 'new version'
    nyxctl invitation create
    nyxctl backup cluster.nyx-backup
    nyxctl report report.tar.gz
    mkdir why
    for question in nyx-service 'nyx-service ${SECOND}' database database-ip idle 'batch ${SECOND}'; do
      nyxctl why $question --report report.tar.gz --json >"why/$question"
    done
    nyxctl status --json >status.json
    ${CURL}/metrics --oauth2-bearer $(cat token) >metrics.txt`;
  await run(FIRST, script);
  for (const node of NODES) await copy(node, node, '/etc/nyx /var/lib/nyx');
  await run('client', `cp -a /var/lib/witness-nyx ${OUT}/witness`);
}

/** The lab has neither systemd nor Pacemaker. The first step of a handover only asks systemd about their units. */
async function beginHandover(): Promise<void> {
  const program = `import { HostSteps } from '${REPOSITORY}/packages/daemon/src/handover/host-steps.ts';
    import { configurationIn } from '${import.meta.dirname}/readers.ts';
    await new HostSteps('${OUT}/adopted', { ...configurationIn('${OUT}'), observing: true }).perform('begin');`;
  const script = `mkdir ${OUT}/adopted
    printf '#!/bin/sh\\nprintf "ActiveState=active\\\\nUnitFileState=enabled\\\\n\\\\n%%.0s" 1 2\\n' | install /dev/stdin /tmp/systemctl
    unshare --mount sh -ec 'mount --bind /tmp/systemctl /usr/bin/systemctl; exec "$@"' sh '${process.execPath}' --input-type=module -e "${program}"`;
  await run(FIRST, script);
}

/** Some files exist only on a host that was restored, until the other hosts are restored too. */
async function restoreOneHost(): Promise<void> {
  for (const node of NODES) await lab.kill(node);
  const erase = 'find /etc/nyx /var/lib/nyx -mindepth 1 -delete';
  writeFileSync(join(lab.directory.diskOf(FIRST), 'srv/at-boot'), erase);
  await lab.start(FIRST);
  await run(FIRST, `nyxctl restore ${OUT}/cluster.nyx-backup --yes --skip-checks`);
  await copy(FIRST, 'restored', '/etc/nyx /var/lib/nyx/retired-keys /var/lib/nyx/manager/witness-identity');
}

/** `cpSync` rounds the modification times. */
const copyExactly = (from: string, to: string) => execFileSync('cp', ['-aT', from, to]);

function write(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(join(output, path)), { recursive: true });
  writeFileSync(join(output, path), content);
}

/** Adds the files that no lab node writes, with the release's own code. */
async function writeOtherFiles(): Promise<void> {
  for (const [name, document] of documentedConfigurations()) write(`configurations/${name}`, document);
  const mount = { mountPoint: MOUNT_POINT, fileSystem: '147:0', source: '/dev/drbd0' };
  new MountedDevices(join(output, MOUNTS)).remember(MOUNT_POINT, mount);
  // Two nodes cannot change their expected votes.
  const ring = ringStoreIn(output, LARGER_CLUSTER);
  ring.load();
  await new Promise((resolve) => ring.storeVotes({ version: 1, votes: 5 }, resolve));
  const document = readFileSync(join(output, ETC, 'nyx.yaml'), 'utf8');
  const body = { type: 'bootstrap', commandId: 'recorded', document, documentDigest: 'digest' } as const;
  write('message', encodeManagerMessage(body, { epochMs: Date.now(), clusterMs: 1000 }));
}

async function writeValues(): Promise<void> {
  const scratch = `${output}.read`;
  copyExactly(output, scratch);
  const values: Partial<Record<Format, unknown>> = {};
  for (const format of Object.keys(READERS) as Format[]) values[format] = await contentOf(format, scratch);
  write('values.json', JSON.stringify(values, null, 2));
}

try {
  await run(FIRST, `mkdir ${OUT}`);
  await untilSettled(2);
  for (const step of [administer, catchOperation, failOver, collect, beginHandover, restoreOneHost]) await step();
  copyExactly(join(lab.directory.sharedDirectory, 'recording'), output);
} finally {
  await lab.down();
}
await writeOtherFiles();
await writeValues();
