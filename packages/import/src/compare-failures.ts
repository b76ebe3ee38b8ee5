/**
 * Simulates the loss of each node and each pair of nodes, with Pacemaker's own `crm_simulate` on the CIB and with Nyx's
 * scheduler on the imported configuration, and compares where the resources end up. The remaining nodes keep quorum.
 */
import { isNyxError, NyxError } from '@nyx/foundation';
import { type ClusterModel, inject, parseXml, resourceActivity, settle, type XmlElement } from '@nyx/scheduler';
import type { ConvertedCluster } from './convert-cluster.ts';

/** Both sides of a comparison. */
export interface ComparedClusters extends Pick<ConvertedCluster, 'nameOf' | 'nodeNameOf'> {
  readonly cib: string;
  /** The nodes of the CIB. */
  readonly nodes: ClusterModel['nodes'];
  /** The imported configuration, with the state of the CIB. */
  readonly imported: ClusterModel;
}

/** The nodes that join or fail before a simulated transition, by their names in the CIB. */
export interface NodeEvents {
  readonly joined?: readonly string[];
  readonly lost?: readonly string[];
}

/**
 * Simulates one transition with `crm_simulate`. Resolves with its XML output and the CIB after the transition, or rejects
 * with a `NyxError`.
 */
export type SimulateTransition = (
  cib: string,
  events: NodeEvents,
) => Promise<{ readonly output: string; readonly cib: string }>;

export interface FailureDifference {
  /** The failed nodes. Empty for the scenario without a failure. */
  readonly lost: readonly string[];
  readonly resource: string;
  /** The nodes that run the resource after the simulated failure, with promoted instances marked, or `nowhere`. */
  readonly before: string;
  readonly after: string;
}

export interface FailureComparison {
  /** The number of cases that were compared. */
  readonly count: number;
  readonly differences: readonly FailureDifference[];
  /** Why the other cases were not compared, as a sentence, or `null` if all were. */
  readonly problem: string | null;
}

/** The number of transitions after which a cluster that is still changing is compared as it is. */
const TRANSITIONS_MAX = 10;

/** Compares the cases in turn, until `simulate` fails. */
export async function compareFailures(
  clusters: ComparedClusters,
  simulate: SimulateTransition,
): Promise<FailureComparison> {
  const { cib, nodes, imported, nodeNameOf } = clusters;
  const online = nodes.filter(({ presence }) => presence === 'member').map(({ name }) => name);
  // A CIB without a status section comes from a stopped cluster. Assume that all nodes join.
  const joined = online.length > 0 ? [] : nodes.map(({ name }) => name);
  const names = [...online, ...joined];
  const pairs = names.flatMap((one, index) => names.slice(index + 1).map((other) => [one, other]));
  const failures = [...names.map((name) => [name]), ...(names.length > 2 ? pairs : [])];
  const settleNyx = (model: ClusterModel, changed: readonly string[], state: 'up' | 'unclean'): ClusterModel => {
    const events = changed.map((name) => ({ kind: 'node', node: nodeNameOf(name), state }) as const);
    return settle(inject(model, events), {}, TRANSITIONS_MAX).model;
  };
  const compared: (readonly FailureDifference[])[] = [];
  let problem: string | null = null;
  try {
    const pacemaker = await settlePacemaker(simulate, withQuorum(cib), { joined });
    const nyx = settleNyx({ ...imported, quorate: true }, joined, 'up');
    compared.push(differencesOf([], placesInStatus(pacemaker.status, clusters), placesInModel(nyx)));
    for (const lost of failures) {
      const { status } = await settlePacemaker(simulate, pacemaker.cib, { lost });
      const places = placesInModel(settleNyx(nyx, lost, 'unclean'));
      compared.push(differencesOf(lost, placesInStatus(status, clusters), places));
    }
  } catch (error) {
    if (!isNyxError(error)) throw error;
    problem = error.message;
  }
  return { count: compared.length, differences: compared.flat(), problem };
}

/** In Pacemaker 2.1.5, the option `--quorum` alone has no effect. */
const withQuorum = (cib: string): string =>
  cib.replace(
    /<cib(\s[^>]*)>/,
    (_, rest: string) => `<cib have-quorum="1"${rest.replace(/\shave-quorum=(["']).*?\1/, '')}>`,
  );

/** Runs transitions until one has no operation and no fencing. Returns the last CIB and cluster status. */
async function settlePacemaker(
  simulate: SimulateTransition,
  start: string,
  events: NodeEvents,
  left = TRANSITIONS_MAX,
): Promise<{ readonly cib: string; readonly status: XmlElement }> {
  const { output, cib } = await simulate(start, events);
  const result = parseXml(output);
  const section = (wanted: string) => result.children.find(({ name }) => name === wanted);
  const hasWork = section('transition')?.children.some(
    ({ name }) => name === 'rsc_action' || name === 'fencing_action',
  );
  const status = section('revised_cluster_status');
  // After a node event, Pacemaker 3.0.0 saves the result of the transition but prints neither it nor the transition.
  if ((hasWork || !status) && left > 1) return settlePacemaker(simulate, cib, {}, left - 1);
  if (!status) throw new NyxError('NYX_CLI_PACEMAKER_FAILED', 'crm_simulate printed no cluster status.');
  return { cib, status };
}

/** A primitive or a clone instance, with the names that it and its nodes have in Nyx. */
interface Place {
  readonly resource: string;
  readonly nodes: readonly string[];
  readonly isPromoted: boolean;
}

/** Clone instances are interchangeable, so their numbers are ignored. */
const withoutInstance = (id: string): string => id.replace(/:\d+$/, '');

const placesInModel = (model: ClusterModel): readonly Place[] =>
  resourceActivity(model).map(({ resource, activeOn, role }) => ({
    resource: withoutInstance(resource),
    nodes: activeOn,
    isPromoted: role === 'Promoted',
  }));

/** Omits fence devices, which Nyx does not place on a node. */
function placesInStatus({ name, attributes, children }: XmlElement, clusters: ComparedClusters): readonly Place[] {
  if (name !== 'resource') return children.flatMap((child) => placesInStatus(child, clusters));
  const { id = '', role, resource_agent: agent = '' } = attributes;
  if (agent.startsWith('stonith:')) return [];
  const nodes = children.filter((child) => child.name === 'node').map((node) => node.attributes.name ?? '');
  const resource = clusters.nameOf(withoutInstance(id));
  return [{ resource, nodes: nodes.map(clusters.nodeNameOf), isPromoted: role === 'Promoted' || role === 'Master' }];
}

function differencesOf(
  lost: readonly string[],
  pacemaker: readonly Place[],
  nyx: readonly Place[],
): readonly FailureDifference[] {
  const [old, young] = [pacemaker, nyx].map((places) => Map.groupBy(places, ({ resource }) => resource));
  return [...new Set([...pacemaker, ...nyx].map(({ resource }) => resource))].flatMap((resource) => {
    const [before, after] = [placeWords(old?.get(resource)), placeWords(young?.get(resource))];
    return before === after ? [] : [{ lost, resource, before, after }];
  });
}

const placeWords = (places: readonly Place[] = []): string =>
  places
    .flatMap(({ nodes, isPromoted }) => nodes.map((node) => (isPromoted ? `${node} (promoted)` : node)))
    .sort()
    .join(', ') || 'nowhere';
