/**
 * `replicate`: sets up a DRBD volume on one disk of each of two hosts, and configures the cluster to mount it on the
 * node that runs the service.
 */

import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import {
  type DocumentEdit,
  DRBD_SYSCTL_FILE,
  editDocument,
  placedPrimitives,
  readConfiguration,
  replicatedDisks,
} from '@nyx/config';
import type { StatusView } from '@nyx/contract';
import { assert, marked, NyxError, shellWord, withoutDrbdSecret } from '@nyx/foundation';
import { createDirectories, replaceFile } from '@nyx/foundation/files';
import { UsageError } from '../arguments/usage-error.ts';
import { DRAFT_OPTIONS, submitDraft } from '../changes/draft.ts';
import type { Command, GivenOptions } from '../command.ts';
import { isPeerBetter } from '../drbd/initializing-node.ts';
import { type DiskHost, prepareReplica } from '../drbd/replicated-disk.ts';
import { deviceOf, stableDiskName } from '../drbd/stable-disk-name.ts';
import { EXIT } from '../exit-code.ts';
import { sharedSecret } from '../host/shared-secret.ts';

const RESOURCES = '/etc/drbd.d';
const SUFFIX = '.res';
const LOOK_EVERY_MS = 500;

/** Returns a {@link DiskHost} for this host that announces each change before making it. */
const hostOf = (announce: (step: string) => void, secret: DiskHost['sharedSecret']): DiskHost => ({
  deviceOf,
  sharedSecret: secret,
  async ask(program, words) {
    try {
      return (await promisify(execFile)(program, words)).stdout;
    } catch (cause) {
      const { stderr = '', message } = cause as Error & { readonly stderr?: string };
      const reason = withoutDrbdSecret(stderr.trim().split('\n').at(-1) || message);
      throw new NyxError('NYX_CLI_DISK_FAILED', `${[program, ...words].join(' ')} failed: ${reason}`);
    }
  },
  async run(program, words) {
    announce([program, ...words].join(' '));
    await this.ask(program, words);
  },
  async resourceFiles() {
    const names = (await readdir(RESOURCES).catch(() => [])).filter((name) => name.endsWith(SUFFIX));
    const texts = await Promise.all(names.map((name) => readFile(join(RESOURCES, name), 'utf8')));
    return Object.fromEntries(names.map((name, index) => [name.slice(0, -SUFFIX.length), texts[index] ?? '']));
  },
  async writeResourceFile(name, text) {
    announce(`write ${join(RESOURCES, name + SUFFIX)}`);
    await createDirectories(RESOURCES);
    await replaceFile(join(RESOURCES, name + SUFFIX), text, { mode: 0o600 });
  },
  async setKernel(setting, value) {
    const line = `${setting} = ${value}\n`;
    const stored = await readFile(DRBD_SYSCTL_FILE, 'utf8').catch(() => '# Written by nyxctl replicate.\n');
    if (!stored.includes(line)) await replaceFile(DRBD_SYSCTL_FILE, stored + line, { mode: 0o644 });
    else if ((await this.ask('sysctl', [setting])) === line) return;
    await this.run('sysctl', ['--quiet', `--load=${DRBD_SYSCTL_FILE}`]);
  },
  pause: () => pause(LOOK_EVERY_MS),
});

const drbdSecret = (name: string, isInUse: boolean) =>
  ({
    secret: `drbd-${name}`,
    kind: 'drbd',
    isInUse,
    remedy: `Copy /etc/drbd.d/${name}.res from the other host with mode 600, enter this host's disk in it, and repeat the command.`,
  }) as const;

/** Creates the mount point, and keeps systemd from starting DRBD at boot. */
async function prepareHost(host: DiskHost, directory: string, announce: (step: string) => void): Promise<void> {
  if (!existsSync(directory)) {
    announce(`create ${directory}`);
    await createDirectories(directory);
  }
  // The query fails if the unit is disabled or does not exist.
  const state = await host.ask('systemctl', ['is-enabled', 'drbd.service']).catch(() => '');
  if (state.trim() === 'enabled') await host.run('systemctl', ['disable', '--quiet', 'drbd.service']);
}

/**
 * Returns each node's address on the given link, by node name. Throws unless the cluster has exactly two nodes and that
 * link.
 */
export function replicationAddresses(document: string, link: string): Readonly<Record<string, string>> {
  const read = readConfiguration(document, 'the current configuration');
  const nodes = read.ok ? read.configuration.nodes : [];
  if (nodes.length !== 2) {
    throw new NyxError(
      'NYX_CLI_DISK_FAILED',
      `DRBD replication requires exactly two nodes, but the cluster has ${nodes.length}.`,
    );
  }
  if (!/^\d$/.test(link) || nodes.some(({ links }) => links.length <= Number(link)))
    throw new UsageError(`The cluster has no link ${link}.`, marked`List the links: [[nyxctl links]]`);
  return Object.fromEntries(nodes.map(({ name, links }) => [name, links[Number(link)] ?? '']));
}

/**
 * True if the cluster already manages the DRBD resource `name`, under any resource ID. Throws if adding the volume
 * would replace another resource.
 */
export function isRunByCluster(document: string, name: string): boolean {
  const read = readConfiguration(document, 'the current configuration');
  assert(read.ok, 'the current configuration must be valid');
  if (replicatedDisks(read.configuration).some((disk) => disk.name === name)) return true;
  const taken = read.configuration.resources.find(({ id }) => id === name || id === `${name}-files`);
  if (taken)
    throw new UsageError(
      `The cluster already has a different resource named ${taken.id}.`,
      'Choose another name with --name.',
    );
  return false;
}

/**
 * Throws if the cluster has no resource, group or clone with this name. Called before anything is written to the disk.
 */
export function requireService(document: string, service: string): void {
  const read = readConfiguration(document, 'the current configuration');
  assert(read.ok, 'the current configuration must be valid');
  const names = placedPrimitives(read.configuration).flatMap(({ primitive, group, clone }) => [
    primitive.id,
    group,
    clone?.id,
  ]);
  if (!names.some((name) => name === service))
    throw new UsageError(`Unknown resource "${service}".`, marked`List the resources: [[nyxctl status]]`);
}

/** Throws if the cluster would refuse the volume for lack of fencing. Called before anything is written to the disk. */
export function requireFencingOrConsent(document: string): void {
  const read = readConfiguration(document, 'the current configuration');
  assert(read.ok, 'the current configuration must be valid');
  if (!read.configuration.fencing.enabled && !read.configuration.defaults.acceptsDataLoss)
    throw new NyxError('NYX_CONFIG_UNFENCED_DATA', 'Without fencing, a network partition can destroy replicated data.');
}

/** Throws if the cluster mounts the volume `name` somewhere other than `directory`. */
export function requireMountPoint(document: string, name: string, directory: string): void {
  const read = readConfiguration(document, 'the current configuration');
  assert(read.ok, 'the current configuration must be valid');
  const files = placedPrimitives(read.configuration).find(({ primitive }) => primitive.id === `${name}-files`);
  const current = files?.primitive.parameters.directory;
  if (typeof current === 'string' && resolve(current) !== resolve(directory))
    throw new UsageError(
      `The cluster already mounts ${name} on ${current}.`,
      `Change the parameter directory of ${name}-files, or name another volume with --name.`,
    );
}

/**
 * Returns the parameters of the DRBD agent, as YAML. After a total power loss, a disk is only `Consistent` until it has
 * seen its peer, and by default the agent gives it no promotion score. A node that has won at the witness knows every
 * promotion claim, so with a witness such a disk gets a score.
 */
export function agentParameters(document: string, name: string): string {
  const read = readConfiguration(document, 'the current configuration');
  assert(read.ok, 'the current configuration must be valid');
  return `{ drbd_resource: ${name}${read.configuration.witness ? ', adjust_master_score: 5 10 1000 10000' : ''} }`;
}

/**
 * Returns the edits that add the promotable DRBD resource, its file system on the promoted node, and constraints that
 * run `service` where the file system is mounted.
 */
function entriesFor(
  document: string,
  name: string,
  device: string,
  directory: string,
  service: string | null,
): readonly DocumentEdit[] {
  const files = `${name}-files`;
  const constraints = [
    `{ colocate: ${files}, with: promoted ${name} }`,
    `{ order: [promote ${name}, ${files}] }`,
    ...(service === null ? [] : [`{ colocate: ${service}, with: ${files} }`, `{ order: [${files}, ${service}] }`]),
  ];
  return [
    {
      type: 'set',
      path: ['resources', name],
      text: `{ promotable: {}, primitive: { agent: ocf:linbit:drbd, parameters: ${agentParameters(document, name)} } }`,
    },
    {
      type: 'set',
      path: ['resources', files],
      text: `{ agent: ocf:heartbeat:Filesystem, parameters: { device: ${device}, directory: ${JSON.stringify(directory)}, fstype: ext4 } }`,
    },
    ...constraints.map((text): DocumentEdit => ({ type: 'add', path: ['constraints'], text })),
  ];
}

/** Returns the ID of the cluster resource that manages the DRBD resource `name`, or `name` if there is none. */
function resourceOf(document: string, name: string): string {
  const read = readConfiguration(document, 'the current configuration');
  assert(read.ok, 'the current configuration must be valid');
  return replicatedDisks(read.configuration).find((disk) => disk.name === name)?.resource ?? name;
}

/** A disk that has started without its peer stays `Consistent` until this host has a disk again. */
const hasPeerData = ({ replicas, seenBy }: StatusView, resource: string): boolean =>
  replicas
    .filter((each) => each.resource === resource && each.node !== seenBy)
    .some(({ disk, outdated }) => (disk === 'UpToDate' || disk === 'Consistent') && !outdated);

/** drbdadm finds its own section by the host name, which can differ from the node name `self`. */
function byHostName(addresses: Readonly<Record<string, string>>, self: string): Record<string, string> {
  const peerSection = (node: string): string =>
    node.toLowerCase() === hostname().toLowerCase() ? `${node}-peer` : node;
  return Object.fromEntries(
    Object.entries(addresses).map(([node, address]) => [node === self ? hostname() : peerSection(node), address]),
  );
}

/** Omits `--overwrite`, because the operator has agreed only to the loss of this host's data. */
export const commandForPeer = (directory: string, options: Pick<GivenOptions, 'value'>): string =>
  [
    `nyxctl replicate DISK ${shellWord(directory)}`,
    ...['name', 'for', 'link'].flatMap((option) => {
      const value = options.value(option);
      return value === null ? [] : `--${option} ${shellWord(value)}`;
    }),
  ].join(' ');

export const replicate: Command = {
  argumentsUsage: 'DISK DIRECTORY',
  options: {
    name: { value: 'NAME', help: 'Name of the DRBD resource (default: data)' },
    for: {
      value: 'RESOURCE',
      help: 'Resource or group that uses the replicated data; it starts where the file system is mounted, after the mount',
    },
    link: { value: 'NUMBER', help: 'Link whose network carries the replication traffic (default: 0)' },
    overwrite: { help: 'Destroy existing data on DISK, unless that data is a DRBD replica' },
    ...DRAFT_OPTIONS,
  },
  details: [
    'Run this on both hosts. DISK is an empty disk, partition or logical volume. DRBD replicates every write synchronously. ' +
      'On the second host, the command also creates the file system and configures the cluster to mount it on DIRECTORY. ' +
      'If the command is interrupted, run it again to resume.',
    'To replace a disk, repeat the command on its host with the new DISK.',
  ],
  examples: ['nyxctl replicate /dev/sdb /srv/nyx', 'nyxctl replicate /dev/sdb /srv/nyx --for web'],
  async run(context, [disk = '', directory = ''], options) {
    const { terminal } = context;
    const name = options.value('name') ?? 'data';
    const { document, version } = await context.api().configuration();
    const status = await context.api().status();
    const { seenBy } = status;
    const addresses = replicationAddresses(document, options.value('link') ?? '0');
    const isInUse = isRunByCluster(document, name);
    const service = options.value('for');
    if (service !== null) requireService(document, service);
    requireMountPoint(document, name, directory);
    requireFencingOrConsent(document);
    const steps: string[] = [];
    const announce = (step: string): void => {
      steps.push(step);
      terminal.print(terminal.styles.dim(`  ${step}`));
    };
    const host = hostOf(announce, () => sharedSecret(context.api(), document, drbdSecret(name, isInUse)));
    await prepareHost(host, directory, announce);
    const other = Object.keys(addresses).find((node) => node !== seenBy) ?? '';
    const layouts = (await context.api().drbdLayouts()).find(({ node }) => node === other)?.layouts ?? null;
    const resource = resourceOf(document, name);
    const stableName = await stableDiskName(disk);
    const replica = await prepareReplica(host, {
      name,
      device: stableName ?? resolve(disk),
      addresses: byHostName(addresses, seenBy),
      peer: { node: other, address: addresses[other] ?? '', layouts },
      overwrite: options.has('overwrite'),
      isInUse,
      async isLeftToPeer() {
        const isLeft =
          service !== null && (await isPeerBetter(context.api(), document, service, { self: seenBy, peer: other }));
        if (isLeft) terminal.print(`${service} cannot run on ${seenBy} now, so ${other} must create the file system.`);
        return isLeft;
      },
      hasPeerData: hasPeerData(status, resource),
    });
    if (stableName === null)
      terminal.note(`${disk} has no link in /dev/disk. Make sure that it keeps its name after a reboot.`);
    if (replica.version === 9)
      terminal.note(
        'Nyx has run with DRBD 9.2.18 once, with two hosts, in guests. Test a failover before you rely on DRBD 9.',
      );
    const result = { changed: steps.length > 0, name, device: replica.device, configured: isInUse, steps };
    if (isInUse || !replica.isReady) {
      terminal.print(`The disk on ${seenBy} is ${result.changed ? 'ready' : 'unchanged'}.`);
      terminal.print(
        isInUse
          ? `${name} is already in the configuration.`
          : marked`Next, on ${other}: [[${commandForPeer(directory, options)}]]`,
      );
      if (replica.awaitsStart)
        terminal.print(marked`Next, end any standby of ${seenBy}, and run: [[nyxctl cleanup ${resource}]]`);
      context.result(result);
      return EXIT.done;
    }
    const edits = entriesFor(document, name, replica.device, directory, service);
    const change = { document: editDocument(document, edits), origin: 'nyxctl replicate', base: version };
    const code = await submitDraft(context, options, change, (answer) => {
      Object.assign(result, answer, { changed: true, configured: true });
    });
    context.result(result);
    return code;
  },
};
