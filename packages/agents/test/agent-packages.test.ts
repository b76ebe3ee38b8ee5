import { expect, test } from 'vitest';
import { agentInstallCommand, distributionOf } from '../src/core/agent-packages.ts';

const RELEASES = [
  'VERSION_ID="12"\nVERSION_CODENAME=bookworm\nID=debian\n',
  'VERSION_ID="13"\nVERSION_CODENAME=trixie\nID=debian\n',
  'VERSION_ID="24.04"\nID=ubuntu\nID_LIKE=debian\n',
  'ID="rocky"\nID_LIKE="rhel centos fedora"\n',
];

test.each([
  ['fence_idrac', 'fence-agents', 'fence-agents-ipmilan', 'fence-agents-base'],
  ['fence_apc_snmp', 'fence-agents', 'fence-agents-apc-snmp', 'fence-agents-extra'],
  ['fence_ilo4_ssh', 'fence-agents', 'fence-agents-ilo-ssh', 'fence-agents-extra'],
  ['fence_ovm', null, 'fence-agents-ovm', null],
  ['ocf:heartbeat:Filesystem', 'resource-agents', 'resource-agents', 'resource-agents-base resource-agents-extra'],
  ['ocf:linbit:drbd', 'drbd-utils', 'drbd-utils', 'drbd-utils'],
  ['fence_impilan', null, null, null],
  ['ocf:pacemaker:pign', null, null, null],
  ['systemd:nginx', null, null, null],
])('%s is in %s on Debian 12, %s on Debian 13, %s on Ubuntu, and in no known package elsewhere', (agent, ...names) => {
  const commands = RELEASES.map((text) => agentInstallCommand(agent, distributionOf(text), ['ocf:pacemaker:ping']));
  expect(commands).toEqual([...names.map((name) => name && `apt-get install -y ${name}`), null]);
});
