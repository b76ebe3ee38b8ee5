/** Findings about running and enabled services, Nyx versions, and cluster membership. */
import { listed } from '@nyx/foundation';
import type { Examined, FindingKind, Occurrence } from './finding-kind.ts';

const NYX_UNIT = 'nyxd.service';

/** Debian's units of other cluster managers, which also move addresses and services between hosts. */
const RIVALS = ['pacemaker.service', 'corosync.service', 'heartbeat.service', 'keepalived.service', 'pcsd.service'];

/** The systemd units whose state each host reports. */
export const EXAMINED_UNITS: readonly string[] = [NYX_UNIT, ...RIVALS];

const rivals = ({ hosts }: Examined, isMeant: (unit: { isEnabled: boolean; isActive: boolean }) => boolean) =>
  hosts.flatMap(({ node, facts }) => {
    const units = (facts.units ?? []).filter((each) => RIVALS.includes(each.unit) && isMeant(each));
    return units.length === 0 ? [] : [{ node, units: units.map(({ unit }) => unit) }];
  });

const rivalRuns: FindingKind = {
  severity: 'fault',
  commands: 'tried',
  look: (examined) =>
    rivals(examined, ({ isActive }) => isActive).map(({ node, units }) => ({
      nodes: [node],
      message: `${listed(units)} ${units.length === 1 ? 'runs' : 'run'} on ${node} and may move what Nyx runs`,
      remedy: 'End it once nothing depends on it: what it runs ends with it.',
      commands: [{ node, command: `systemctl disable --now ${units.join(' ')}` }],
    })),
};

const rivalEnabled: FindingKind = {
  severity: 'warning',
  commands: 'tried',
  look: (examined) =>
    rivals(examined, ({ isEnabled, isActive }) => isEnabled && !isActive).map(({ node, units }) => ({
      nodes: [node],
      message: `the next boot of ${node} starts ${listed(units)}, which may move what Nyx runs`,
      remedy: 'Have the host start it no more.',
      commands: [{ node, command: `systemctl disable ${units.join(' ')}` }],
    })),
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
        message: `${node} does not start Nyx at boot: after a power cut or its isolation it stays out of the cluster`,
        remedy: 'Have the host start it.',
        commands: [{ node, command: `systemctl enable ${NYX_UNIT}` }],
      })),
};

const versionDiffers: FindingKind = {
  severity: 'warning',
  commands: 'none',
  look({ hosts }): readonly Occurrence[] {
    const versions = [...new Set(hosts.map(({ facts }) => facts.version))];
    if (versions.length < 2) return [];
    const each = versions.map((version) => {
      const nodes = hosts.filter(({ facts }) => facts.version === version).map(({ node }) => node);
      return `${listed(nodes)} ${nodes.length === 1 ? 'runs' : 'run'} Nyx ${version}`;
    });
    return [
      {
        nodes: hosts.map(({ node }) => node),
        message: `${listed(each)}: that is meant for the time of an upgrade alone`,
        remedy: 'Install the same package on each, one after the other.',
        commands: [],
      },
    ];
  },
};

const nodeAbsent: FindingKind = {
  severity: 'fault',
  commands: 'tried',
  look: ({ silent }) =>
    silent
      .filter(({ how }) => how === 'absent')
      .map(({ node }) => ({
        nodes: [node],
        message: `${node} is not in the cluster, and was not looked at: it could take nothing over`,
        remedy: `Start Nyx there, and see what it says: journalctl -u ${NYX_UNIT}`,
        commands: [{ node, command: `systemctl start ${NYX_UNIT}` }],
      })),
};

const nodeMute: FindingKind = {
  severity: 'fault',
  commands: { untriedBecause: 'a manager that hangs is started again by itself before a test could type anything' },
  look: ({ silent }) =>
    silent
      .filter(({ how }) => how === 'mute')
      .map(({ node }) => ({
        nodes: [node],
        message: `${node} is in the cluster and has not answered: its manager hangs or is down, its host is overloaded, or its Nyx is older`,
        remedy: `See what it says: journalctl -u ${NYX_UNIT}`,
        commands: [{ node, command: `systemctl restart ${NYX_UNIT}` }],
      })),
};

const hostHalfSeen: FindingKind = {
  severity: 'warning',
  commands: 'none',
  look: ({ hosts }) =>
    hosts
      .filter(({ facts }) => facts.missed.length > 0)
      .map(({ node, facts }) => ({
        nodes: [node],
        message: `${node} could not look at ${listed(facts.missed)}, or not in time: nothing is known of that`,
        remedy: 'Ask again when the host is less busy. If it stays so, something there hangs.',
        commands: [],
      })),
};

const nodeRefused: FindingKind = {
  severity: 'fault',
  commands: 'none',
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts }) =>
      (facts.ring?.refused ?? []).map(({ peer, reason }) => ({
        nodes: [node],
        message: `${node} refuses ${peer}: ${reason}`,
        remedy: 'Make the key and the settings equal on both nodes, then restart Nyx on the one that was changed.',
        commands: [],
      })),
    ),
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
        message: `on ${listed(nodes)} ${message}`,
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
  'host-half-seen': hostHalfSeen,
  'rival-runs': rivalRuns,
  'rival-enabled': rivalEnabled,
  'nyx-not-enabled': nyxNotEnabled,
  'version-differs': versionDiffers,
} as const satisfies Readonly<Record<string, FindingKind>>;
