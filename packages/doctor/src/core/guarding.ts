/**
 * Findings about the prerequisites of a failover: fencing, the watchdog, secrets, disk space, and whether failover has
 * been tested.
 */

import { DRBD_HANDLER_REMEDY, deviceDefects, writeSecret } from '@nyx/crm/configuration';
import { listed } from '@nyx/foundation';
import { isFalselyOff } from './device-report.ts';
import type { FindingKind, Occurrence } from './finding-kind.ts';
import { seconds } from './finding-kind.ts';

/** A device slower than this takes longer than all other steps of a failover together. */
const DEVICE_SLOW_MS = 5000;
const DISK_FREE_MIN_BYTES = 256 * 1024 * 1024;

const USUAL_CAUSES: Readonly<Record<string, string>> = {
  fence_ipmilan: ' A board that is slow to answer may need cipher=3 or cipher=17, and then ipmitool_timeout=10.',
  fence_virsh: ' Guests that the hypervisor knows by other names need plugs.',
};

const fencingFails: FindingKind = {
  severity: 'fault',
  commands: 'none',
  look: ({ hosts, configuration }) =>
    hosts.flatMap(({ node, facts }) =>
      facts.devices
        // The configuration check reports a defective device, with the right remedy.
        .filter(
          ({ device, trouble }) => trouble !== '' && !deviceDefects(configuration?.fencing.devices ?? []).has(device),
        )
        .map(({ device, agent, target, trouble }) => ({
          nodes: [node],
          message: `${node} could not isolate ${target} through ${device} (${agent}): ${trouble}`,
          remedy: `Settle what ${agent} says; until then nothing of ${target} is taken over when it dies.${USUAL_CAUSES[agent] ?? ''}`,
          commands: [],
        })),
    ),
};

const fencingLies: FindingKind = {
  severity: 'fault',
  commands: 'none',
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts }) =>
      facts.devices
        .filter((answer) => isFalselyOff(answer, hosts))
        .map(({ device, agent, target }) => ({
          nodes: [node],
          message: `${device} (${agent}) tells ${node} that ${target} is off, although ${target} answers: if it falls silent, what it runs may run twice`,
          remedy:
            'See whether the address or plug is that of another machine, and whether the agent understands the answers of the device.',
          commands: [],
        })),
    ),
};

const fencingSlow: FindingKind = {
  severity: 'hint',
  commands: 'none',
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts }) =>
      facts.devices
        .filter(({ trouble, durationMs }) => trouble === '' && durationMs > DEVICE_SLOW_MS)
        .map(({ device, target, durationMs }) => ({
          nodes: [node],
          message: `${device} takes ${seconds(durationMs)} to tell ${node} whether ${target} has power: a takeover waits at least as long`,
          remedy: 'That is how some devices are. See whether the device is overloaded, or its network slow.',
          commands: [],
        })),
    ),
};

const notFenced: FindingKind = {
  severity: 'warning',
  commands: 'none',
  look({ configuration }) {
    if (
      !configuration ||
      configuration.nodes.length < 2 ||
      (configuration.fencing.enabled && configuration.watchdog?.selfFencing)
    )
      return [];
    const { nodes, fencing } = configuration;
    const without = nodes.filter(({ name }) => !fencing.devices.some(({ targets }) => targets.includes(name)));
    if (without.length === 0) return [];
    const names = without.map(({ name }): string => name);
    const consequence = fencing.enabled
      ? 'what they run is not taken over when they fall silent'
      : 'when they merely fall silent, what they run runs twice';
    return [
      {
        nodes: names,
        message: `no device can isolate ${listed(names)}: ${consequence}`,
        remedy: 'Add a device for each, such as its management board; see: nyxctl fence add --help',
        commands: [],
      },
    ];
  },
};

const drbdCallsPacemaker: FindingKind = {
  severity: 'fault',
  commands: 'none',
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts: { drbdHandlers = [] } }) =>
      drbdHandlers.map(({ path, handler }) => ({
        nodes: [node],
        message: `${path} on ${node} uses the Pacemaker handler ${handler}: when replication breaks, DRBD can freeze or an outdated replica can be promoted`,
        remedy: DRBD_HANDLER_REMEDY,
        commands: [],
      })),
    ),
};

const watchdogUnusable: FindingKind = {
  severity: 'warning',
  commands: { untriedBecause: 'a test cannot load modules into the kernel of the machine that it runs on' },
  look: ({ configuration, hosts }) =>
    hosts
      .filter(({ facts }) => configuration?.watchdog && facts.ring && facts.ring.watchdogTrouble !== '')
      .map(({ node, facts }) => ({
        nodes: [node],
        message: `no watchdog guards ${node}: ${facts.ring?.watchdogTrouble}`,
        remedy: 'Load the driver of the board, or else that of the kernel, also at each boot (/etc/modules).',
        commands: [{ node, command: 'modprobe softdog' }],
      })),
};

const watchdogUnused: FindingKind = {
  severity: 'hint',
  commands: 'none',
  look({ configuration, hosts }) {
    const having = hosts.filter(({ facts }) => facts.hasWatchdogDevice).map(({ node }) => node);
    if (!configuration || configuration.watchdog || having.length === 0) return [];
    return [
      {
        nodes: having,
        message: `${listed(having)} ${having.length === 1 ? 'has' : 'have'} a watchdog that Nyx does not use: a host that freezes stays frozen`,
        remedy: 'Add `watchdog` to the configuration, once no other program feeds the device.',
        commands: [],
      },
    ];
  },
};

/**
 * There is no way to know which value is correct, so the first host's value is assumed to be, and the other hosts get a
 * command to rewrite theirs.
 */
const secretDiffers: FindingKind = {
  severity: 'fault',
  commands: 'tried',
  look({ hosts }) {
    const all = hosts.flatMap(({ node, facts }) => facts.secrets.map((secret) => ({ node, ...secret })));
    return [...Map.groupBy(all, ({ name }) => name)].flatMap(([name, having]): readonly Occurrence[] => {
      const [first] = having;
      const others = having.filter(({ digest }) => digest !== first?.digest).map(({ node }) => node);
      if (!first || others.length === 0) return [];
      return [
        {
          nodes: [first.node, ...others],
          message: `the secret ${name} of ${listed(others)} is another than that of ${first.node}: one of them does not open what it is for`,
          remedy: `Type the right one, and Ctrl-D; or on ${first.node}, if it is the wrong one there.`,
          commands: others.map((node) => ({ node, command: writeSecret(name) })),
        },
      ];
    });
  },
};

const diskNearlyFull: FindingKind = {
  severity: 'warning',
  commands: 'none',
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts: { disk } }) =>
      disk === null || disk.freeBytes >= DISK_FREE_MIN_BYTES
        ? []
        : [
            {
              nodes: [node],
              message: `${node} has ${Math.floor(disk.freeBytes / 1024 ** 2)} MB left for ${disk.path}: once it is full, nothing of the cluster can be changed`,
              remedy: 'Make room; what takes it is told by: du -xh --max-depth=2 / | sort -h | tail',
              commands: [],
            },
          ],
    ),
};

const neverRehearsed: FindingKind = {
  severity: 'hint',
  commands: 'none',
  look: ({ lastFailoverTest, configuration }) =>
    lastFailoverTest !== null || (configuration?.nodes.length ?? 0) < 2
      ? []
      : [
          {
            nodes: [],
            message: 'no failover was ever rehearsed: that one works is a guess',
            remedy: 'Have one happen while you watch, on the node without the service: nyxctl failover test',
            commands: [],
          },
        ],
};

const rehearsalFailed: FindingKind = {
  severity: 'warning',
  commands: 'none',
  look: ({ lastFailoverTest }) =>
    lastFailoverTest?.failure
      ? [
          {
            nodes: [lastFailoverTest.node],
            message: `the last rehearsal, on ${lastFailoverTest.at.slice(0, 10)}, has failed: ${lastFailoverTest.failure}`,
            remedy: 'Mend the cause, type nyxctl cleanup, and try again: nyxctl failover test',
            commands: [],
          },
        ]
      : [],
};

export const GUARDING = {
  'fencing-fails': fencingFails,
  'fencing-lies': fencingLies,
  'not-fenced': notFenced,
  'drbd-calls-pacemaker': drbdCallsPacemaker,
  'secret-differs': secretDiffers,
  'watchdog-unusable': watchdogUnusable,
  'disk-nearly-full': diskNearlyFull,
  'rehearsal-failed': rehearsalFailed,
  'fencing-slow': fencingSlow,
  'watchdog-unused': watchdogUnused,
  'never-rehearsed': neverRehearsed,
} as const satisfies Readonly<Record<string, FindingKind>>;
