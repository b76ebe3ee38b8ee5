/** Builds the CIB and corosync.conf of a small Pacemaker cluster, and imports them. */

import { readNewConfiguration } from '@nyx/config';
import { assert } from '@nyx/foundation';
import { importCluster } from '../src/index.ts';

type Pairs = Readonly<Record<string, string>>;

export interface OldCluster {
  readonly nodeCount?: number;
  readonly options?: Pairs;
  readonly resources?: string;
  readonly constraints?: string;
  /** The elements `rsc_defaults` and `op_defaults`. */
  readonly defaults?: string;
  /** The fencing levels, each with its target and devices. */
  readonly levels?: readonly (readonly [target: string, devices: string])[];
  /** Extra lines for the corosync.conf sections of these names, and for the end of the file. */
  readonly totem?: string;
  readonly quorum?: string;
  readonly nodelist?: string;
  readonly rest?: string;
  readonly beside?: boolean;
  /** The `node_state` elements. */
  readonly status?: string;
}

export const NOW_MS = 1_700_000_000_000;
const NAMES = ['alpha', 'beta', 'gamma', 'delta'];

export const pairs = (element: string, id: string, values: Pairs): string =>
  `<${element} id="${id}-${element}">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('')}</${element}>`;

/** Builds a primitive. `agent` uses Pacemaker's notation, such as `stonith:fence_apc` or `ocf:heartbeat:Dummy`. */
export function primitive(id: string, agent: string, parameters: Pairs = {}, more = ''): string {
  const [agentClass, ...rest] = agent.split(':');
  const provider = rest.length > 1 ? `provider="${rest[0]}"` : '';
  return `<primitive id="${id}" class="${agentClass}" ${provider} type="${rest.at(-1)}">${pairs('instance_attributes', id, parameters)}${more}</primitive>`;
}

export const ban = (resource: string, node: string): string =>
  `<rsc_location id="${resource}-${node}" rsc="${resource}" node="${node}" score="-INFINITY"/>`;

export function filesOf(cluster: OldCluster): { readonly cib: string; readonly corosync: string } {
  const { nodeCount = 2, options = {}, resources = '', constraints = '', levels = [] } = cluster;
  const { totem = '', quorum = '', nodelist = '', rest = '' } = cluster;
  const names = Array.from({ length: nodeCount }, (_, index) => NAMES[index] ?? `node${index + 1}`);
  const topology = levels.map(
    ([target, devices], index) =>
      `<fencing-level id="level-${index}" index="${index + 1}" target="${target}" devices="${devices}"/>`,
  );
  const nodes = names.map(
    (name, index) => `node {\nname: ${name}\nnodeid: ${index + 1}\nring0_addr: 10.0.0.${index + 1}\n}`,
  );
  return {
    cib: `<cib><configuration><crm_config>${pairs('cluster_property_set', 'options', options)}</crm_config>
      <nodes>${names.map((name, index) => `<node id="${index + 1}" uname="${name}"/>`).join('')}</nodes>
      <resources>${resources}</resources><constraints>${constraints}</constraints>${cluster.defaults ?? ''}
      ${topology.length > 0 ? `<fencing-topology>${topology.join('')}</fencing-topology>` : ''}
      </configuration><status>${cluster.status ?? ''}</status></cib>`,
    corosync: `totem {\nversion: 2\n${totem}\n}\nnodelist {\n${nodes.join('\n')}\n${nodelist}\n}
      quorum {\nprovider: corosync_votequorum\n${quorum}\n}\n${rest}`,
  };
}

export function imported(cluster: OldCluster) {
  const result = importCluster({ ...filesOf(cluster), beside: cluster.beside ?? false, nowMs: NOW_MS });
  const told = (verdict: string): string =>
    result.account.findings
      .filter((finding) => finding.verdict === verdict)
      .map(({ what, reason }) => `${what}: ${reason}`)
      .join('\n');
  return {
    ...result,
    blockers: told('blocking'),
    changes: told('changed'),
    get configuration() {
      const read = readNewConfiguration(result.document, 'nyx.yaml');
      assert(read.ok, 'the imported document is valid');
      return read.configuration;
    },
  };
}
