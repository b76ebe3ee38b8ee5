/** A fake host with a name, agents and files. The golden files are validated against it. */
import { t } from '@nyx/foundation';
import type { AgentDescription, FileFacts, ValidationEnvironment } from '../src/index.ts';

type Parameter = AgentDescription['parameters'][number];

const parameter = (name: string, type: Parameter['type'] = 'string', required = false): Parameter => ({
  name,
  type,
  required,
  options: [],
});

const AGENTS: Readonly<Record<string, readonly Parameter[]>> = {
  'ocf:heartbeat:Filesystem': [
    parameter('device', 'string', true),
    parameter('directory', 'string', true),
    parameter('fstype', 'string', true),
    parameter('options'),
  ],
  'ocf:heartbeat:IPaddr2': [
    parameter('ip', 'string', true),
    parameter('cidr_netmask'),
    parameter('nic'),
    parameter('arp_count', 'integer'),
  ],
  'ocf:heartbeat:nginx': [parameter('configfile'), parameter('port', 'integer')],
  'ocf:linbit:drbd': [parameter('drbd_resource', 'string', true)],
  'ocf:heartbeat:Squid': [parameter('squid_conf')],
  'ocf:nyx:Mattermost': [parameter('webhook', 'string', true)],
  'systemd:nginx': [],
  'systemd:openvpn@': [],
  'lsb:legacy': [],
};

const FENCE_AGENTS: Readonly<Record<string, readonly Parameter[]>> = {
  fence_ipmilan: [
    parameter('action', 'string', true),
    parameter('ip', 'string', true),
    parameter('ipport', 'integer'),
    parameter('lanplus', 'boolean'),
    { name: 'privlvl', type: 'select', required: false, options: ['administrator', 'operator'] },
    parameter('password'),
    { name: 'ipaddr', type: 'string', required: true, options: [], deprecated: true, replacedBy: 'ip' },
  ],
  fence_scsi: [parameter('devices'), parameter('key')],
};

const ACTIONS: Readonly<Record<string, AgentDescription['actions']>> = {
  'ocf:linbit:drbd': [{ name: 'start' }, { name: 'promote' }],
  fence_scsi: [{ name: 'on', automatic: true }, { name: 'off' }],
};

const file = (exposure: FileFacts['exposure'], sizeBytes = 32): FileFacts => ({ kind: 'file', exposure, sizeBytes });

const FILES: Readonly<Record<string, FileFacts>> = {
  '/etc/nyx/cluster.key': file('private'),
  '/etc/nyx/exposed.key': file('readable'),
  '/etc/nyx/writable.key': file('writable'),
  '/etc/nyx/short.key': file('private', 9),
  '/etc/nyx/secrets/bmc': file('private', 12),
  '/etc/nyx/secrets/exposed': file('readable', 12),
  '/etc/nyx/secrets/writable': file('writable', 12),
};

export const KNOWN_HOST: ValidationEnvironment = {
  host: { hostName: 'nyx-primary', addresses: [] },
  agents: {
    resourceAgents: Object.keys(AGENTS),
    fenceAgents: Object.keys(FENCE_AGENTS),
    descriptions: new Map(
      Object.entries({ ...AGENTS, ...FENCE_AGENTS }).map(([agent, parameters]) => [
        agent,
        {
          parameters,
          actions: ACTIONS[agent] ?? [{ name: 'start' }],
          disableCommand: agent === 'lsb:legacy' ? 'systemctl disable legacy' : null,
          missingPrograms: agent === 'ocf:heartbeat:Squid' ? [{ program: 'squid', package: 'squid' }] : [],
          isBuiltIn: /^ocf:heartbeat:(?:Filesystem|IPaddr2|nginx)$/.test(agent),
        },
      ]),
    ),
  },
  checkTiming({ values: { heartbeatIntervalMs = 40, suspicionTimeoutMs = 320 } }, watchdogTimeoutMs) {
    if (suspicionTimeoutMs < 3 * heartbeatIntervalMs) {
      return t`${'suspicionTimeoutMs'} is ${suspicionTimeoutMs}, but must be at least ${3} heartbeat intervals of ${heartbeatIntervalMs}`;
    }
    if (watchdogTimeoutMs === null || watchdogTimeoutMs >= 3 * suspicionTimeoutMs) return null;
    return t`the watchdog timeout of ${watchdogTimeoutMs} ms could expire while a new ring is forming; with these timings it must be at least ${3 * suspicionTimeoutMs} ms`;
  },
  files: { inspect: (path) => FILES[path] ?? null },
};
