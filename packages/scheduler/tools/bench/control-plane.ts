/**
 * Generates a three-node benchmark cluster that resembles an OpenStack control plane. Every service is a clone, many
 * services depend on each other, and every IP address is colocated with the load balancer clone.
 */
import { type Agent, type NodeStatus, pairs, primitive, type ResourceRecord, writeCib } from './cib-writer.ts';
import type { Situation } from './synthetic-cluster.ts';

const NODES = ['node1', 'node2', 'node3'] as const;
export const CONTROL_PLANE = { nodes: NODES.length, clones: 26, addresses: 21 } as const;

const AGENT: Agent = 'ocf:pacemaker:Dummy';
const ADDRESS: Agent = 'ocf:heartbeat:IPaddr2';
/** The clone that all IP addresses are colocated with. */
const BALANCER = 'service-0-clone';
/** The number of base services, which start before all other clones. */
const BASICS = 4;

const service = (index: number): string => `service-${index}`;
const address = (index: number): string => `address-${index}`;
const addressParameters = (index: number): Record<string, string> => ({ ip: `192.0.2.${index + 1}` });
const numbers = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index);

const order = (first: string, then: string): string =>
  `<rsc_order id="${then}-after-${first}" first="${first}" then="${then}"/>`;
const together = (dependent: string, primary: string): string =>
  `<rsc_colocation id="${dependent}-with-${primary}" rsc="${dependent}" with-rsc="${primary}" score="INFINITY"/>`;

/**
 * Services form chains of three. The first starts after the base services; the others are ordered after and colocated
 * with their predecessor.
 */
function constraintsOf(index: number): readonly string[] {
  const clone = `${service(index)}-clone`;
  if (index < BASICS) return [];
  if (index % 3 === 1) return numbers(BASICS).map((basic) => order(`${service(basic)}-clone`, clone));
  const previous = `${service(index - 1)}-clone`;
  return [order(previous, clone), together(clone, previous)];
}

function statusOf(node: number, present: boolean): NodeStatus {
  const common = { agent: AGENT, parameters: {}, state: 'started', monitorSeconds: 10 } as const;
  return {
    present,
    history: [
      ...numbers(CONTROL_PLANE.clones).map((index): ResourceRecord => ({ ...common, resource: service(index) })),
      ...numbers(CONTROL_PLANE.addresses).map(
        (index): ResourceRecord => ({
          ...common,
          resource: address(index),
          agent: ADDRESS,
          parameters: addressParameters(index),
          state: index % NODES.length === node ? 'started' : 'stopped',
        }),
      ),
    ],
  };
}

export function controlPlaneCib(situation: Situation): string {
  const monitor = [{ name: 'monitor', seconds: 10 }];
  const clones = numbers(CONTROL_PLANE.clones).map((index) => {
    const id = `${service(index)}-clone`;
    const meta = pairs('meta_attributes', `${id}-meta`, { interleave: 'true' });
    return `<clone id="${id}">${meta}${primitive(service(index), AGENT, monitor)}</clone>`;
  });
  const addresses = numbers(CONTROL_PLANE.addresses).map((index) =>
    primitive(address(index), ADDRESS, monitor, addressParameters(index)),
  );
  const bound = numbers(CONTROL_PLANE.addresses).flatMap((index) => [
    order(BALANCER, address(index)),
    together(address(index), BALANCER),
  ]);
  const status = NODES.map((name, index) => [name, statusOf(index, situation !== 'node-lost' || index > 0)] as const);
  return writeCib({
    nodes: NODES,
    options: { 'stonith-enabled': 'false', 'no-quorum-policy': 'ignore' },
    defaults: { 'resource-stickiness': '100' },
    resources: [...clones, ...addresses],
    constraints: [...numbers(CONTROL_PLANE.clones).flatMap(constraintsOf), ...bound],
    status: new Map(situation === 'empty' ? [] : status),
  });
}
