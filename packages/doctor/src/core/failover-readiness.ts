/**
 * Findings about the prerequisites of a failover: fencing, the watchdog, secrets, disk space, and whether failover has
 * been tested.
 */

import { exposingIpmiParameters } from '@nyx/agents/contract';
import {
  describeUnsupportedDrbd,
  deviceDefects,
  drbdHandlerRemedy,
  LIMITS,
  PACEMAKER_DRBD_HANDLERS,
  powerLevels,
  replicatedDisks,
  UNSUPPORTED_DRBD_FEATURES,
  unprobedServices,
  writeSecret,
} from '@nyx/config';
import { describeDuration, joinSentences, listed, listedInFull, t } from '@nyx/foundation';
import { isFalselyOff, isSlow, usualFix } from './device-report.ts';
import type { HostFacts } from './facts.ts';
import type { Examined, FindingKind, Occurrence } from './finding-kind.ts';
import { fromStatus } from './finding-kind.ts';
import { stateSurvivesBoot } from './surviving-state.ts';

const DISK_FREE_MIN_BYTES = 256 * 1024 * 1024;

function effectOfFailingDevice(
  configuration: Examined['configuration'],
  { devices }: HostFacts,
  target: string,
): string {
  const works = ({ id }: { readonly id: string }): boolean =>
    devices.some((each) => each.device === id && each.target === target && each.failure === '' && each.power !== 'off');
  if (configuration && powerLevels(configuration, target).some(({ level }) => level.every(works)))
    return t`Until then, ${target} can be fenced only through its other devices.`;
  return configuration?.witness?.watchdog
    ? t`Until then, the resources on ${target} fail over only after its watchdog has expired.`
    : t`Until then, the resources on ${target} cannot fail over.`;
}

const fencingFails: FindingKind = {
  severity: 'fault',
  look: ({ hosts, configuration }) =>
    hosts.flatMap(({ node, facts }) =>
      facts.devices
        // Skip fence devices that are misconfigured. The configuration check already reports them, with the right
        // remedy.
        .filter(
          ({ device, failure }) => failure !== '' && !deviceDefects(configuration?.fencing.devices ?? []).has(device),
        )
        .map((answer) => ({
          nodes: [node],
          message: t`${node} would not be able to fence ${answer.target} through ${answer.device} (${answer.agent}): ${answer.failure}`,
          remedy: joinSentences([
            t`Fix the error that ${answer.agent} reports.`,
            effectOfFailingDevice(configuration, facts, answer.target),
            usualFix(answer, configuration),
          ]),
        })),
    ),
};

const fencingLies: FindingKind = {
  severity: 'fault',
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts }) =>
      facts.devices
        .filter((answer) => isFalselyOff(answer, hosts))
        .map(({ device, agent, target }) => ({
          nodes: [node],
          message: t`${device} (${agent}) reports to ${node} that ${target} is off, but ${target} is running: if it becomes unreachable, its resources may run on two nodes`,
          remedy: t`Check whether the fence device's address or plug belongs to another machine, and whether the fence agent parses the device's replies correctly.`,
        })),
    ),
};

const fencingSlow: FindingKind = {
  severity: 'hint',
  look: ({ hosts, configuration }) =>
    hosts.flatMap(({ node, facts }) =>
      facts.devices
        .filter((answer) => answer.failure === '' && isSlow(answer))
        .map((answer) => ({
          nodes: [node],
          message: t`${answer.device} takes ${describeDuration(answer.durationMs)} to report the power status of ${answer.target} to ${node}: a failover takes at least that long`,
          remedy:
            usualFix(answer, configuration) ??
            t`Some fence devices are always this slow. Check whether the device is overloaded or its network is slow.`,
        })),
    ),
};

const bmcPasswordExposed: FindingKind = {
  severity: 'hint',
  look: ({ configuration }) =>
    (configuration?.fencing.devices ?? []).flatMap(({ id, agent, parameters }) => {
      const causes = exposingIpmiParameters(agent, parameters);
      if (causes.length === 0) return [];
      return {
        nodes: [],
        message: t`local users can read the BMC password or key of ${id} in the command line of ipmitool, because the device sets ${listedInFull(causes)}`,
        remedy: t`Remove ${listedInFull(causes)} if possible. Otherwise mount /proc with hidepid=invisible, and use a BMC account that can only control power.`,
      };
    }),
};

const notFenced: FindingKind = {
  severity: 'warning',
  look({ configuration }) {
    if (
      !configuration ||
      configuration.nodes.length < 2 ||
      (configuration.fencing.enabled && (configuration.watchdog?.selfFencing || configuration.witness?.watchdog))
    )
      return [];
    const { nodes, fencing } = configuration;
    const without = nodes.filter(({ name }) => !fencing.devices.some(({ targets }) => targets.includes(name)));
    if (without.length === 0) return [];
    const names = without.map(({ name }): string => name);
    const consequence = fencing.enabled
      ? configuration.witness
        ? t`resources that require fencing cannot fail over from a lost node`
        : t`resources cannot fail over from a lost node`
      : t`a network failure can make resources run on two nodes (split brain)`;
    return [
      {
        nodes: names,
        message: t`no fence device is configured for ${listed(names)}: ${consequence}`,
        remedy:
          nodes.length === 2 && !configuration.witness
            ? t`Add a fence device for each node, such as its BMC, or a witness. See \`nyxctl fence-device add --help\` and \`nyxctl witness add --help\`.`
            : t`Add a fence device for each node, such as its BMC. See: [[nyxctl fence-device add --help]]`,
      },
    ];
  },
};

const drbdCallsPacemaker: FindingKind = {
  severity: 'fault',
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts: { drbdHandlers } }) =>
      drbdHandlers.map(({ path, handler }) => ({
        nodes: [node],
        message: t`${path} on ${node} uses the Pacemaker handler ${handler}: when replication breaks, DRBD can freeze or an outdated replica can be promoted`,
        remedy: drbdHandlerRemedy(),
      })),
    ),
};

/** Returns what a DRBD resource risks with these settings, or `null`. Pacemaker's handlers have their own finding. */
function drbdRisk(node: string, { name, fencing, handler }: HostFacts['drbdPolicies'][number]): string | null {
  if (fencing !== 'resource-and-stonith')
    return t`the DRBD resource ${name} on ${node} has the fencing policy ${fencing}, so it keeps writing when it loses its peer: if ${node} then fails or is fenced before the other nodes know of that, those writes are lost`;
  if (handler === null)
    return t`the DRBD resource ${name} on ${node} has no fence-peer handler: DRBD can refuse the promotion in a failover, or promote before Nyx has recorded which node has the up-to-date data`;
  if (['drbd-fence-peer', ...PACEMAKER_DRBD_HANDLERS].some((each) => handler.endsWith(each))) return null;
  return t`the DRBD resource ${name} on ${node} has the fence-peer handler ${handler}: unless that program calls the handler of Nyx, writes can resume too early, and a failover can lose them`;
}

const drbdCanLoseWrites: FindingKind = {
  severity: 'warning',
  look: ({ configuration, hosts }) =>
    hosts.flatMap(({ node, facts }) =>
      facts.drbdPolicies.flatMap((policy) => {
        const { name } = policy;
        const isConfigured = configuration && replicatedDisks(configuration).some((disk) => disk.name === name);
        const message = isConfigured && drbdRisk(node, policy);
        if (!message) return [];
        return {
          nodes: [node],
          message,
          remedy: t`Once Nyx manages the volume and can fence each node, set fencing to resource-and-stonith and fence-peer to "/run/nyx/programs/drbd-fence-peer ${name}" on every node, and run \`drbdadm adjust ${name}\`.`,
        };
      }),
    ),
};

const drbdUnsupported: FindingKind = {
  severity: 'fault',
  look: ({ configuration, hosts }) =>
    (configuration ? replicatedDisks(configuration) : []).flatMap(({ name }) =>
      UNSUPPORTED_DRBD_FEATURES.flatMap((feature) => {
        const nodes = hosts.flatMap(({ node, facts }) =>
          facts.drbdPolicies.some((each) => each.name === name && each.unsupported.includes(feature)) ? node : [],
        );
        return nodes.length === 0 ? [] : { nodes, ...describeUnsupportedDrbd({ name, feature }) };
      }),
    ),
};

const watchdogUnusable: FindingKind = {
  severity: 'warning',
  commands: {
    untriedBecause: 'automated tests cannot try the suggested command, because they may not load kernel modules',
  },
  look: ({ configuration, hosts, witnessNodes }) =>
    hosts.flatMap(({ node, facts }) => {
      const missing =
        facts.witness?.watchdog?.exists === false &&
        t`${configuration?.witness?.watchdog?.device ?? '/dev/watchdog'} does not exist`;
      // A witness disarms the watchdog on purpose, for example after a win. Only the manager knows whether arming failed.
      const armingError = witnessNodes?.find(({ name }) => name === node)?.watchdog?.error;
      const problem = (configuration?.watchdog && facts.ring?.watchdogTrouble) || missing;
      if (!problem && !armingError) return [];
      return {
        nodes: [node],
        message: t`${node} has no usable watchdog: ${problem || armingError || ''}`,
        remedy: problem
          ? t`Load the hardware watchdog's driver, or else softdog. Add the module to /etc/modules so that it loads at boot.`
          : t`Repair the watchdog, and make sure that no other program uses it.`,
        commands: problem ? [{ node, command: 'modprobe softdog' }] : [],
      };
    }),
};

const watchdogUnused: FindingKind = {
  severity: 'hint',
  look({ configuration, hosts }) {
    const having = hosts.filter(({ facts }) => facts.hasWatchdogDevice).map(({ node }) => node);
    if (!configuration || configuration.watchdog || configuration.witness?.watchdog || having.length === 0) return [];
    return [
      {
        nodes: having,
        message: t`${listed(having)} ${having.length === 1 ? 'has' : 'have'} a watchdog that Nyx does not use: a hung host does not reset itself`,
        remedy: t`Make sure that no other program uses the watchdog device, then add \`watchdog\` to the configuration.`,
      },
    ];
  },
};

const vmTimingUnused: FindingKind = {
  severity: 'hint',
  look({ configuration, hosts }) {
    const nodes = hosts.filter(({ facts }) => facts.isVirtualMachine).map(({ node }) => node);
    if (!configuration || configuration.timing.profile === 'vm' || nodes.length === 0) return [];
    return [
      {
        nodes,
        message: t`the hypervisor can pause ${listed(nodes)}, for example for a snapshot: with the current timing, a short pause counts as the failure of a node`,
        remedy: t`To tolerate a pause of 30 s, set timing: vm. Failover from a hung node then takes 35 s longer. See /usr/share/doc/nyx-cluster/guides/virtual-machines.md`,
      },
    ];
  },
};

const ringCanSwap: FindingKind = {
  severity: 'hint',
  look({ hosts }) {
    const nodes = hosts.filter(({ facts }) => facts.canSwap).map(({ node }) => node);
    if (nodes.length === 0) return [];
    return [
      {
        nodes,
        message: t`the heap of the ring process can be swapped out on ${listed(nodes)}: under memory pressure, the ring can stall and get its node fenced`,
        remedy: t`If the services do not need swap, turn it off or use zram. Or set MemorySwapMax=0 for nyxd.service, which also applies to every resource that is not a systemd unit.`,
      },
    ];
  },
};

/** Reports a secret whose value differs between hosts. Only the operator knows the correct value. */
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
          message: t`the secret ${name} on ${listed(others)} differs from the one on ${first.node}: at least one of them is wrong`,
          remedy: t`Run the command shown, and enter the correct value. It is stored on all nodes.`,
          commands: [{ node: first.node, command: writeSecret(name) }],
        },
      ];
    });
  },
};

const diskNearlyFull: FindingKind = {
  severity: 'warning',
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts: { disk } }) =>
      disk === null || disk.freeBytes >= DISK_FREE_MIN_BYTES
        ? []
        : [
            {
              nodes: [node],
              message: t`${node} has only ${Math.floor(disk.freeBytes / 1024 ** 2)} MB free for ${disk.path}: if the disk fills up, services can fail, and logs and secrets cannot be stored`,
              remedy: t`Free some disk space. To find the largest directories: du -xh --max-depth=2 / | sort -h | tail`,
            },
          ],
    ),
};

const serviceUnprobed: FindingKind = {
  severity: 'hint',
  look({ configuration }) {
    const services =
      configuration && configuration.clients.length < LIMITS.clients ? unprobedServices(configuration) : [];
    const [first] = services;
    if (!first) return [];
    return [
      {
        nodes: [],
        message: t`no client probe checks the floating address of ${listed(services.map(({ id }) => id))}, so the status does not show whether clients get a response`,
        remedy: t`Add a probe with the address that clients use, for example: [[nyxctl resource set ${first.id} clients=${first.probe}]]`,
      },
    ];
  },
};

const failoverUntested: FindingKind = {
  severity: 'hint',
  look: ({ lastFailoverTest, configuration }) =>
    lastFailoverTest !== null || !configuration?.fencing.enabled || configuration.nodes.length < 2
      ? []
      : [
          {
            nodes: [],
            message: t`failover has never been tested`,
            remedy: t`Test failover from a node that is not running the service: [[nyxctl failover test]]`,
          },
        ],
};

const fencingUnmeasured: FindingKind = {
  severity: 'hint',
  look: ({ configuration, unmeasuredDevices }) => {
    // A witness replaces the fence race, whose turns depend on the measured time.
    if (!configuration?.quorum.twoNode || configuration.witness) return [];
    return configuration.nodes.flatMap(({ name }) => {
      const devices = powerLevels(configuration, name)
        .filter(({ level }) => level.some(({ parameters }) => !parameters.power_timeout))
        .flatMap(({ device }) => (unmeasuredDevices.includes(device) ? device : []));
      if (devices.length === 0) return [];
      return {
        nodes: [],
        message: t`failover to ${name} can take 25 s or more, because the power-off time of ${listed(devices)} has not been measured`,
        remedy: t`A failover test that powers off ${name} measures its first device. To measure any device instead, put ${name} in standby, and run on the other node: [[nyxctl fence-device measure ${name}]]`,
      };
    });
  },
};

const failoverTestFailed: FindingKind = {
  severity: 'warning',
  look: ({ lastFailoverTest }) =>
    lastFailoverTest?.failure
      ? [
          {
            nodes: [lastFailoverTest.node],
            message: t`the last failover test failed on ${lastFailoverTest.at.slice(0, 10)}: ${lastFailoverTest.failure}`,
            remedy: t`Fix the cause, run \`nyxctl cleanup\`, and repeat the test: [[nyxctl failover test]]`,
          },
        ]
      : [],
};

export const FAILOVER_READINESS = {
  'fencing-fails': fencingFails,
  'fencing-lies': fencingLies,
  'not-fenced': notFenced,
  'drbd-calls-pacemaker': drbdCallsPacemaker,
  'drbd-unsupported': drbdUnsupported,
  'secret-differs': secretDiffers,
  'key-rotation-due': fromStatus('NYX_CLUSTER_KEY_ROTATION_DUE'),
  'drbd-can-lose-writes': drbdCanLoseWrites,
  'watchdog-unusable': watchdogUnusable,
  'directory-writable': fromStatus('NYX_HOST_DIRECTORY_WRITABLE'),
  'node-unfit': fromStatus('NYX_CLUSTER_NODE_UNFIT'),
  'disk-nearly-full': diskNearlyFull,
  'failover-test-failed': failoverTestFailed,
  'state-survives-boot': stateSurvivesBoot,
  'fencing-slow': fencingSlow,
  'bmc-password-exposed': bmcPasswordExposed,
  'watchdog-unused': watchdogUnused,
  'ring-can-swap': ringCanSwap,
  'vm-timing-unused': vmTimingUnused,
  'service-unprobed': serviceUnprobed,
  'failover-untested': failoverUntested,
  'fencing-unmeasured': fencingUnmeasured,
} as const satisfies Readonly<Record<string, FindingKind>>;
