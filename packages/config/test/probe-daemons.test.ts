/** A new configuration is refused if the cluster would stop a daemon that a probe needs. */
import { expect, test } from 'vitest';
import { readNewConfiguration } from '../src/index.ts';

const APP = 'app: { agent: ocf:heartbeat:docker }';

test.each([
  [`{ site: { group: { engine: { agent: systemd:docker }, ${APP} } } }`, 'docker.service'],
  [`{ engine: { agent: service:docker }, ${APP} }`, 'docker.service'],
  [`{ engine: { clone: {}, primitive: { agent: systemd:docker.socket } }, ${APP} }`, 'docker.socket'],
  ['{ engine: { agent: lsb:libvirtd }, guest: { agent: ocf:heartbeat:VirtualDomain } }', 'libvirtd.service'],
  [`{ web: { agent: systemd:nginx }, ${APP} }`, null],
  ['{ engine: { agent: systemd:docker }, app: { agent: ocf:heartbeat:docker-compose } }', null],
])('%s must leave %s to the host', (resources, unit) => {
  const head = 'cluster: nyx\nnodes: { a: { id: 1, links: [10.0.1.1] } }\nfencing: unfenced';
  const result = readNewConfiguration(`${head}\nresources: ${resources}`, 'nyx.yaml');
  const errors = result.ok ? [] : result.errors.filter(({ severity }) => severity === 'error');
  const refusal = { code: 'NYX_CONFIG_PROBE_NEEDS_DAEMON', remedy: expect.stringContaining(`enable --now ${unit}`) };
  expect(errors).toMatchObject(unit === null ? [] : [refusal]);
});
