import { serviceUnits } from '@nyx/agents/contract';
import { type ClusterConfiguration, placedPrimitives } from '@nyx/config';
import { listed, listedInFull, t } from '@nyx/foundation';
import { type Examined, type ExaminedHost, type FindingKind, fromStatus, type Occurrence } from './finding-kind.ts';

export const NYX_UNIT = 'nyxd.service';

const PACEMAKER_UNITS = ['pacemaker.service', 'corosync.service', 'pcsd.service'];
/** Debian's units of other cluster managers, which also move addresses and services between hosts. */
const CONFLICTING_UNITS = [...PACEMAKER_UNITS, 'heartbeat.service', 'keepalived.service'];

/** The systemd units that may run on only one node. The unit beside an OCF agent can be active without running anything. */
function resourceUnits(configuration: ClusterConfiguration | null) {
  const uses = (configuration ? placedPrimitives(configuration) : [])
    .filter(({ primitive }) => !primitive.agent.startsWith('ocf:'))
    .flatMap(({ primitive: { id, agent }, clone }) =>
      serviceUnits(agent).map((unit) => ({ resource: id, unit, clone })),
    );
  return [...Map.groupBy(uses, ({ unit }) => unit).values()].flatMap((all) =>
    all.length === 1 && !all[0]?.clone ? all : [],
  );
}

/** The systemd units whose state each host reports. */
export const examinedUnits = (configuration: ClusterConfiguration | null): readonly string[] => [
  ...new Set([NYX_UNIT, ...CONFLICTING_UNITS, ...resourceUnits(configuration).map(({ unit }) => unit)]),
];

const UNFINISHED = 'NYX_CLUSTER_HANDOVER_UNFINISHED';

const conflictingUnits = (
  { hosts, configuration, problems = [] }: Examined,
  isMeant: (unit: { isEnabled: boolean; isActive: boolean }) => boolean,
) =>
  hosts.flatMap(({ node, facts }) => {
    const isLeftToHandover = configuration?.observing || problems.some(({ code }) => code === UNFINISHED);
    const expected = isLeftToHandover ? PACEMAKER_UNITS : [];
    const units = (facts.units ?? []).filter(
      (each) => CONFLICTING_UNITS.includes(each.unit) && !expected.includes(each.unit) && isMeant(each),
    );
    return units.length === 0 ? [] : [{ node, units: units.map(({ unit }) => unit) }];
  });

const conflictingUnitRuns: FindingKind = {
  severity: 'fault',
  commands: 'tried',
  look: (examined) =>
    conflictingUnits(examined, ({ isActive }) => isActive).map(({ node, units }) => ({
      nodes: [node],
      message: t`${listed(units)} ${units.length === 1 ? 'is' : 'are'} running on ${node} and may interfere with the resources that Nyx manages`,
      remedy: t`Stop and disable the other cluster software once nothing depends on it. This also stops the resources that it manages.`,
      commands: [{ node, command: `systemctl disable --now ${units.join(' ')}` }],
    })),
};

const conflictingUnitEnabled: FindingKind = {
  severity: 'warning',
  commands: 'tried',
  look: (examined) =>
    conflictingUnits(examined, ({ isEnabled, isActive }) => isEnabled && !isActive).map(({ node, units }) => ({
      nodes: [node],
      message: t`${listed(units)} will start at the next boot of ${node} and may interfere with the resources that Nyx manages`,
      remedy: t`Disable the other cluster software.`,
      commands: [{ node, command: `systemctl disable ${units.join(' ')}` }],
    })),
};

/** No monitor runs on an idle node, so the cluster finds such a copy only with its next probe, and then restarts the service. */
const secondCopy: FindingKind = {
  severity: 'fault',
  look: ({ configuration, hosts, placement = [] }) =>
    resourceUnits(configuration).flatMap(({ resource, unit }) => {
      const activeOn = placement.find(({ id }) => id === resource)?.activeOn;
      if (!activeOn) return [];
      return hosts
        .filter(
          ({ node, facts }) =>
            !activeOn.includes(node) && facts.units?.some((each) => each.unit === unit && each.isActive),
        )
        .map(({ node }) => ({
          nodes: [node],
          message: t`${unit} is running on ${node}, although Nyx runs ${resource} on ${listed(activeOn)}: the next cleanup or probe will interrupt the service`,
          remedy: t`Stop the second copy on ${node}: [[${node}# systemctl stop ${unit}]]`,
        }));
    }),
};

const onlyObserving: FindingKind = {
  severity: 'hint',
  look: ({ configuration }) =>
    configuration?.observing
      ? [
          {
            nodes: [],
            message: t`Nyx only observes the resources of Pacemaker`,
            remedy: t`To hand the resources over to Nyx, run: [[nyxctl adopt]]`,
          },
        ]
      : [],
};

const nyxNotEnabled: FindingKind = {
  severity: 'fault',
  commands: 'tried',
  look: ({ hosts, configuration }) =>
    hosts
      .filter(({ facts }) => facts.units?.some(({ unit, isEnabled }) => unit === NYX_UNIT && !isEnabled))
      .filter(() => configuration !== null)
      .map(({ node }) => ({
        nodes: [node],
        message: t`Nyx is not enabled at boot on ${node}: the node will not rejoin after a power failure or fencing`,
        remedy: t`Enable the service.`,
        commands: [{ node, command: `systemctl enable ${NYX_UNIT}` }],
      })),
};

const configurationFileEmpty: FindingKind = {
  severity: 'fault',
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts: { emptyFile, ring } }) =>
      emptyFile === null
        ? []
        : {
            nodes: [node],
            message: t`${emptyFile} is empty on ${node}: Nyx cannot start or restart there`,
            remedy: ring
              ? t`Run on ${node}: [[nyxctl config show --output ${emptyFile}]]`
              : t`Copy the file from another node or from a backup. Then run on ${node}: [[systemctl start nyxd]]`,
          },
    ),
};

const orderingCycle: FindingKind = {
  severity: 'fault',
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts }) =>
      facts.cyclicUnits.map((unit) => ({
        nodes: [node],
        message: t`${unit} is ordered both before and after nyxd.service on ${node}: systemd may skip the start of Nyx at boot, or its stop at shutdown`,
        remedy: t`Remove the setting that orders ${unit} after nyxd.service, and run \`systemctl daemon-reload\`.`,
      })),
    ),
};

const versionDiffers: FindingKind = {
  severity: 'warning',
  look({ hosts }): readonly Occurrence[] {
    const versions = [...new Set(hosts.map(({ facts }) => facts.version))];
    if (versions.length < 2) return [];
    const each = versions.map((version) => {
      const nodes = hosts.filter(({ facts }) => facts.version === version).map(({ node }) => node);
      return nodes.length === 1 ? t`${listed(nodes)} runs Nyx ${version}` : t`${listed(nodes)} run Nyx ${version}`;
    });
    return [
      {
        nodes: hosts.map(({ node }) => node),
        message: t`${listedInFull(each)}: mixed versions are meant only for the duration of an upgrade`,
        remedy: t`Install the same version on all nodes, one node at a time. If it is already installed, restart nyxd there.`,
      },
    ];
  },
};

/** A host that cannot use any of its links knows nothing about the other nodes. Other findings name the cause. */
const isCutOff = ({ facts: { ring } }: ExaminedHost): boolean =>
  ring !== null && ring.links.length > 0 && ring.links.every(({ localProblem }) => localProblem);

/** Uses only the facts of the present hosts, because a firewall that blocks every link also keeps those of the node away. */
function describeAbsence({ hosts, answeringPeers = [] }: Examined, node: string): Occurrence {
  const seen = hosts.flatMap(({ node: by, facts: { ring, ringPort } }) =>
    (ring?.links ?? [])
      .filter(({ peer }) => peer === node && !ring?.refused.some((refused) => refused.peer === node))
      .flatMap(({ link, isHeard }) => (ringPort === null ? [] : [{ by, port: String(ringPort + link), isHeard }])),
  );
  const ports = listedInFull([...new Set(seen.map(({ port }) => port))]);
  const heard = seen.find(({ isHeard }) => isHeard);
  if (heard)
    return {
      nodes: [node],
      message: t`${node} was not checked: nyxd runs there, but does not receive the heartbeats of ${heard.by}`,
      remedy: t`Allow UDP port ${ports} in the firewall of ${node}. Also check the outgoing rules of ${heard.by}, and any firewall on the way.`,
    };
  const start = { nodes: [node], commands: [{ node, command: `systemctl start ${NYX_UNIT}` }] };
  if (seen.length > 0 && answeringPeers.includes(node))
    return {
      ...start,
      message: t`${node} was not checked: it is powered on, but nyxd does not run there, or a firewall drops its heartbeats`,
      remedy: t`If nyxd runs there, allow UDP port ${ports} in the firewalls of all nodes. Otherwise, start it.`,
    };
  return {
    ...start,
    message: t`${node} is offline and was not checked: it cannot take over any resources`,
    remedy: t`Start Nyx on that node and check its log: [[journalctl -u ${NYX_UNIT}]]`,
  };
}

const nodeAbsent: FindingKind = {
  severity: 'fault',
  commands: 'tried',
  look: (examined) =>
    examined.silent
      .filter(({ how }) => how === 'absent' && !examined.hosts.every(isCutOff))
      .map(({ node }) => describeAbsence(examined, node)),
};

const nodeMute: FindingKind = {
  severity: 'fault',
  commands: {
    untriedBecause:
      'automated tests cannot try the suggested command, because a hung manager is restarted automatically first',
  },
  look: ({ silent }) =>
    silent
      .filter(({ how }) => how === 'mute')
      .map(({ node }) => ({
        nodes: [node],
        message: t`${node} is a cluster member but did not respond: its manager is hung or down, the host is overloaded, or it runs an older Nyx`,
        remedy: t`Check the log on that node: [[journalctl -u ${NYX_UNIT}]]`,
        commands: [{ node, command: `systemctl restart ${NYX_UNIT}` }],
      })),
};

const hostHalfSeen: FindingKind = {
  severity: 'warning',
  look: ({ hosts }) =>
    hosts
      .filter(({ facts }) => facts.missed.length > 0)
      .map(({ node, facts }) => ({
        nodes: [node],
        message: t`${node} could not check ${listedInFull(facts.missed)}: the check failed or timed out`,
        remedy: t`Run the checks again when the host is less busy. If they keep failing, look for a hung process on that host.`,
      })),
};

const nodeRefused: FindingKind = {
  severity: 'fault',
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts }) =>
      (facts.ring?.refused ?? [])
        .filter(({ cause }) => cause !== 'unauthenticated')
        .map(({ peer, reason, cause }) => ({
          nodes: [node],
          message:
            cause === 'duplicate-node'
              ? t`${node} reports that ${reason}`
              : t`${node} rejects its peer ${peer}: ${reason}`,
          remedy:
            REFUSAL_REMEDIES[cause ?? '']?.() ??
            t`Use the same settings on both nodes, then restart Nyx on the node that you changed.`,
        })),
    ),
};

const datagramsRejected: FindingKind = {
  severity: 'warning',
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts }) =>
      (facts.ring?.refused ?? [])
        .filter(({ cause }) => cause === 'unauthenticated')
        .map(({ peer, reason }) => ({
          nodes: [node],
          message: t`${node} drops unauthenticated datagrams that claim to be from ${peer}: ${reason}`,
          remedy: t`If the sender is a node that cannot join, compare its cluster key and node list with those of this node. If it is not a node of this cluster, stop it or block it in the firewall. Never block the address of a node, because the source address may be forged.`,
        })),
    ),
};

const REFUSAL_REMEDIES: Readonly<Record<string, () => string>> = {
  'duplicate-node': () =>
    t`Confirm that a second host exists, because replayed datagrams look the same. Disconnect or power off the host that is the copy, and disable nyxd on it.`,
  'ring-state-unwritable': () => t`Repair the file system, or free space on it.`,
};

/** Converts the hosts' configuration problems to findings, merging identical problems from several hosts. */
export function configurationFindings({ hosts }: Examined) {
  const all = hosts.flatMap(({ node, facts }) => facts.problems.map((problem) => ({ node, problem })));
  const keyOf = ({ problem }: (typeof all)[number]): string => `${problem.code} ${problem.message}`;
  return [...Map.groupBy(all, keyOf).values()].flatMap((alike) => {
    const [first] = alike;
    if (!first) return [];
    const { severity, code, message, remedy } = first.problem;
    const nodes = [...new Set(alike.map(({ node }) => node))];
    const commands = nodes.flatMap((node) => {
      const own = alike.flatMap((each) => (each.node === node ? (each.problem.command ?? []) : []));
      return [...new Set(own)].map((command) => ({ node, command }));
    });
    return [
      {
        kind: code,
        severity: severity === 'error' ? ('fault' as const) : severity,
        nodes,
        message: t`on ${listed(nodes)}: ${message}`,
        remedy,
        commands,
      },
    ];
  });
}

export const SERVICES = {
  'node-absent': nodeAbsent,
  'node-mute': nodeMute,
  'node-refused': nodeRefused,
  'datagrams-rejected': datagramsRejected,
  'host-half-seen': hostHalfSeen,
  'other-manager-runs': conflictingUnitRuns,
  'other-manager-enabled': conflictingUnitEnabled,
  'second-copy': secondCopy,
  'only-observing': onlyObserving,
  'handover-unfinished': fromStatus(UNFINISHED),
  'nyx-not-enabled': nyxNotEnabled,
  'configuration-file-empty': configurationFileEmpty,
  'ordering-cycle': orderingCycle,
  'version-differs': versionDiffers,
} as const satisfies Readonly<Record<string, FindingKind>>;
