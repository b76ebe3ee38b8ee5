/** A cluster of two nodes with `ocf:heartbeat:Dummy` resources that all prefer the first node. */
import { nodesConfiguration } from '../lab/cluster-files.ts';

export const [ACTIVE, STANDBY] = ['nyx-primary', 'nyx-secondary'];
export const NODES = { nodes: 2, fencingTakesSeconds: 0 };
export const DUMMY = '{ agent: ocf:heartbeat:Dummy, operations: { monitor: { interval: 60s } } }';

export const dummiesOf = (count: number): string[] => Array.from({ length: count }, (_, index) => `dummy-${index + 1}`);

/** Returns Nyx's configuration. `lab/pacemaker.ts` has the same for Pacemaker. */
export function configurationOf(count: number): string {
  const names = dummiesOf(count);
  return [
    `${nodesConfiguration(NODES)}resources:`,
    ...names.map((name) => `  ${name}: ${DUMMY}`),
    'constraints:',
    ...names.map((name) => `  - { locate: ${name}, prefer: ${ACTIVE}, score: 1000 }`),
    '',
  ].join('\n');
}
