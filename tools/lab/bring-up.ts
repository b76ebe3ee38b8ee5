/**
 * Starts a lab: creates its directory and node disks, starts the keeper (the parent of all lab processes), and boots
 * the machines.
 */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import {
  chmodSync,
  copyFileSync,
  cpSync,
  mkdirSync,
  openSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { NyxError } from '@nyx/foundation';
import { formatKeyFile, generateKey } from '@nyx/membership';
import { type ClusterOptions, clusterConfiguration, hostsFile, NODE_READY_SCRIPT } from './cluster-files.ts';
import type { LabSpecification, SystemDisks } from './contract.ts';
import { makeControlGroup, writableControlGroups } from './controller/control-groups.ts';
import { nameOfProcess } from './controller/processes.ts';
import { waitFor } from './deadline.ts';
import { endLab, Lab } from './lab-client.ts';
import type { LabDirectory } from './lab-directory.ts';
import { findProgram } from './packages.ts';
import { machinesOf, WEBHOOK_URL } from './topology.ts';

const REPOSITORY = realpathSync(join(import.meta.dirname, '..', '..'));
const CONTROLLER_DEADLINE_MS = 60_000;

export interface BringUpOptions extends ClusterOptions {
  /** The contents of /etc/nyx/nyx.yaml on every node. Default: the lab's own configuration. */
  readonly configuration?: string;
  /** The shell command that init keeps running on each node. Default: `nyxd`. */
  readonly service?: string;
  /**
   * The directory with the `nyxd` and `nyxctl` that the nodes run (see `installed-form.ts`). By default they run from
   * source.
   */
  readonly installed?: string;
  readonly systemDisks?: SystemDisks;
  /** If true, the lab shuts down when this process exits. */
  readonly owned: boolean;
}

/**
 * Starts a lab and resolves once every machine has booted. First removes any leftovers of a killed run. Rejects with
 * NYX_LAB_ALREADY_UP if a lab is running in the directory. Cleans up on failure.
 */
export async function bringUp(directory: LabDirectory, options: BringUpOptions): Promise<Lab> {
  const lab = new Lab(directory);
  if (lab.isUp()) throw new NyxError('NYX_LAB_ALREADY_UP', `a lab is already running in ${directory.path}`);
  await lab.down();
  const specification = specify(directory, options);
  try {
    writeFiles(directory, options, specification);
    await startKeeper(lab, specification, options.owned);
    await lab.request({ command: 'boot' });
    return lab;
  } catch (error) {
    await lab.down();
    throw error;
  }
}

function specify(directory: LabDirectory, options: BringUpOptions): LabSpecification {
  const isRoot = process.getuid?.() === 0;
  const missing: string[] = [];
  if (!isRoot) {
    missing.push('realtime scheduling (not permitted in a user namespace)');
    missing.push('block devices and disk file systems (only bind mounts and tmpfs work)');
    missing.push("multiple user IDs (every process runs as the node's root user)");
  }
  const cgroupMount = isRoot ? writableControlGroups() : null;
  const name = `nyx-lab-${process.pid}-${randomBytes(3).toString('hex')}`;
  const group = cgroupMount === null ? null : makeControlGroup(cgroupMount, name);
  if (group === null) missing.push('control groups (only the monitor operation detects that a resource has died)');
  directory.make();
  // Record the control group before starting anything, so that a later cleanup of this directory also removes the
  // group.
  directory.writeRecord({ keeper: { pid: 0, startTime: 0 }, owner: null, controlGroup: group });
  return {
    nodes: options.nodes,
    service: options.service ?? 'nyxd',
    keep: [REPOSITORY, dirname(realpathSync(process.execPath))],
    cgroupMount: group === null ? null : cgroupMount,
    cgroupDirectory: group,
    systemDisks: options.systemDisks ?? null,
    mode: isRoot ? 'root' : 'user',
    missing,
  };
}

function writeFiles(directory: LabDirectory, options: BringUpOptions, specification: LabSpecification): void {
  writeFileSync(directory.specificationFile, JSON.stringify(specification));
  writeFileSync(directory.hostsFile, hostsFile(options.nodes));
  writePrograms(directory, specification);
  if (options.installed !== undefined) cpSync(options.installed, directory.programsOf('node'), { recursive: true });
  writeNodeDisks(directory, options);
}

/** Replaces each node's disk with one that has only the files of a new cluster. All nodes must be powered off. */
export function writeNodeDisks(
  directory: LabDirectory,
  options: ClusterOptions & Pick<BringUpOptions, 'configuration'>,
): void {
  const key = formatKeyFile([generateKey()]);
  for (const { name, kind } of machinesOf(options.nodes)) {
    if (kind !== 'node') continue;
    const disk = directory.diskOf(name);
    const etc = join(disk, 'etc-nyx');
    rmSync(disk, { recursive: true, force: true });
    mkdirSync(etc, { recursive: true });
    writeFileSync(join(etc, 'nyx.yaml'), options.configuration ?? clusterConfiguration(options));
    writeFileSync(join(etc, 'cluster.key'), key, { mode: 0o600 });
    mkdirSync(join(etc, 'secrets'), { mode: 0o700 });
    writeFileSync(join(etc, 'secrets', 'mattermost'), `${WEBHOOK_URL}\n`, { mode: 0o600 });
  }
}

/** Writes the programs for the machines' /usr/local/sbin: launchers for Nyx from source, and the lab's own tools. */
function writePrograms(directory: LabDirectory, { mode }: LabSpecification): void {
  const executable = (path: string, text: string) => {
    writeFileSync(path, text);
    chmodSync(path, 0o755);
  };
  const launcher = (source: string) => `#!/bin/sh\nexec '${process.execPath}' '${join(REPOSITORY, source)}' "$@"\n`;
  for (const kind of ['node', 'client'] as const) {
    const programs = directory.programsOf(kind);
    copyFileSync(join(import.meta.dirname, 'machine', 'init.sh'), join(programs, 'machine-init'));
    if (mode === 'root') continue;
    // Use copies of `ping` and `arping`. A copy has no file capabilities, which would prevent the program from running
    // in a user namespace.
    for (const name of ['ping', 'arping']) {
      const original = findProgram(name);
      if (original) copyFileSync(realpathSync(original), join(programs, name));
    }
  }
  const node = directory.programsOf('node');
  executable(join(node, 'nyxd'), launcher('packages/daemon/src/nyxd.ts'));
  executable(join(node, 'nyxctl'), launcher('packages/cli/src/nyxctl.ts'));
  executable(join(node, 'machine-ready'), NODE_READY_SCRIPT);
  // Some agents call modprobe. Replace it, because a lab node must not load modules into the host's kernel.
  executable(join(node, 'modprobe'), '#!/bin/sh\necho "the lab loads no kernel modules" >&2\nexit 1\n');
  for (const agent of ['fence_nyx_lab', 'fence_nyx_disk']) {
    copyFileSync(join(import.meta.dirname, 'agents', agent), join(node, agent));
    chmodSync(join(node, agent), 0o755);
  }
  const client = directory.programsOf('client');
  executable(join(client, 'nyxctl'), launcher('packages/cli/src/nyxctl.ts'));
  executable(join(client, 'nyx-webhook-receiver'), launcher('tools/lab/servers/webhook-receiver.ts'));
  executable(join(client, 'nyx-client-watch'), launcher('tools/lab/clients/client-watch.ts'));
}

async function startKeeper(lab: Lab, specification: LabSpecification, owned: boolean): Promise<void> {
  const { directory } = lab;
  const log = openSync(directory.controllerLog, 'a');
  const user = specification.mode === 'user' ? ['--user', '--map-root-user'] : [];
  const namespaces = ['--mount', '--net', '--pid', '--fork', '--kill-child', '--mount-proc'];
  const controller = [process.execPath, join(import.meta.dirname, 'controller', 'controller.ts'), directory.path];
  const keeper = spawn(
    'unshare',
    [...user, ...namespaces, 'sh', join(import.meta.dirname, 'machine', 'keeper.sh'), ...controller],
    {
      detached: true,
      stdio: [owned ? 'pipe' : 'ignore', log, log],
      env: {
        PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
        LANG: 'C.UTF-8',
        NYX_LAB_OWNED: owned ? 'yes' : 'no',
      },
    },
  );
  keeper.on('error', () => {});
  keeper.stdin?.on('error', () => {});
  keeper.unref();
  // Keep the pipe open while this process runs, but do not let the pipe keep the process alive.
  (keeper.stdin as { unref?: () => void } | null)?.unref?.();
  const name = keeper.pid === undefined ? null : nameOfProcess(keeper.pid);
  const refused = () =>
    new NyxError(
      'NYX_LAB_NOT_PERMITTED',
      `could not create the lab's namespaces: ${readFileSync(directory.controllerLog, 'utf8').trim()}`,
    );
  if (!name) throw refused();
  const owner = owned ? nameOfProcess(process.pid) : null;
  const record = { keeper: name, owner, controlGroup: specification.cgroupDirectory };
  directory.writeRecord(record);
  await waitFor('the lab controller to start', CONTROLLER_DEADLINE_MS, async () => {
    if (!lab.isUp()) throw refused();
    return lab.status().catch(() => null);
  }).catch(async (error: unknown) => {
    await endLab(record);
    throw error;
  });
}
