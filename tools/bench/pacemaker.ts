/** Benchmark setup for Corosync and Pacemaker, with the same resource group, monitors and fence device as Nyx. */
import { waitFor } from '../lab/deadline.ts';
import { BEGIN_COROSYNC, type PacemakerOptions, pacemakerFiles } from '../lab/pacemaker.ts';
import { type Contender, EVENTS, type Running } from './contender.ts';

const SETTLE_DEADLINE_MS = 300_000;

const SERVICE = `${BEGIN_COROSYNC}
exec pacemakerd >/var/log/pacemaker/output 2>&1
`;

/** True if the first node reports all nodes online and all resources started. */
async function isServing({ lab, nodes }: Running, resources: number): Promise<boolean> {
  const { status, stdout } = await lab.exec(nodes[0] ?? '', ['crm_mon', '--one-shot', '--output-as', 'xml']);
  if (status !== 0) return false;
  const online = stdout.match(/<node name="[^"]*" id="[^"]*" online="true"[^>]* pending="false"/g) ?? [];
  const started = stdout.match(/<resource id="[^"]*"[^>]* role="Started" active="true"[^>]* failed="false"/g) ?? [];
  return online.length === nodes.length && started.length === nodes.length + resources;
}
/** The group has a file system, an address and nginx. Pacemaker also lists one fence device per node as a resource. */
const GROUP_SIZE = 3;

const standby = (node: string, value: readonly string[]): readonly string[] => [
  'crm_standby',
  '--node',
  node,
  ...value,
];

export const pacemakerWith = (
  name: string,
  options: Pick<PacemakerOptions, 'tokenMs' | 'dummies' | 'group' | 'ipmi'>,
): Contender => {
  const { corosync, cib } = pacemakerFiles({ nodes: 2, fencing: true, ...options });
  return {
    name,
    system: 'pacemaker',
    events: options.ipmi ? ['failover'] : EVENTS,
    service: ['sh', '-c', SERVICE, 'sh', corosync, cib],
    async settle(running) {
      await waitFor('both nodes online and the service running', SETTLE_DEADLINE_MS, () =>
        isServing(running, (options.dummies ?? options.group)?.length ?? GROUP_SIZE),
      );
      await running.lab.exec(running.nodes[0] ?? '', ['crm_resource', '--wait']);
    },
    moveOff: async ({ lab }, node) => void (await lab.exec(node, standby(node, ['--update', 'on']))),
    async restore({ lab }, event, node) {
      if (event === 'switchover') await lab.exec(node, standby(node, ['--delete']));
      if (event === 'nginx-killed') await lab.exec(node, ['crm_resource', '--cleanup', '--resource', 'server']);
    },
  };
};

/** The name of Pacemaker with its default settings and the lab's own fence agent. */
export const PACEMAKER_DEFAULT = 'pacemaker-default';

export const PACEMAKER: readonly Contender[] = [
  pacemakerWith(PACEMAKER_DEFAULT, {}),
  pacemakerWith('pacemaker-token-1000', { tokenMs: 1000 }),
];

export const PACEMAKER_IPMI: readonly Contender[] = [
  pacemakerWith('pacemaker-ipmi', { ipmi: true }),
  pacemakerWith('pacemaker-token-1000-ipmi', { ipmi: true, tokenMs: 1000 }),
];
