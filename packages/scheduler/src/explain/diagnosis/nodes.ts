/** Explains why a node currently cannot run resources, or cannot start new ones. */

import { listed } from '@nyx/foundation';
import type { Remedy } from '../reasons.ts';
import { type Cause, remedy } from './cause.ts';
import type { PlanIndex } from './plan-index.ts';
import { nodeMaintenance } from './requests.ts';

interface Unavailability {
  /**
   * A phrase that describes the node's condition and is printed after its name. For several nodes, a leading `is`,
   * `was` or `has` is made plural.
   */
  readonly words: string;
  readonly remedy: (node: string) => Remedy;
}

const back = (node: string): Remedy =>
  remedy({ instructions: `bring ${node} back online`, command: 'status', assumption: `node ${node} up` });
const wait = (): Remedy => remedy({ command: 'status' });

function unavailabilityOf({ model, plan }: Pick<PlanIndex, 'model' | 'plan'>, name: string): Unavailability | null {
  const verdict = plan.nodes.find(({ node }) => node === name);
  const node = model.nodes.find((each) => each.name === name);
  if (verdict?.unclean) {
    const reason = verdict.reason === null ? '' : ` (${verdict.reason})`;
    const lost = (each: string): Remedy => remedy({ command: 'recover', assumption: `node ${each} up` });
    return { words: `must be fenced first${reason}`, remedy: lost };
  }
  if (node?.presence === 'joining') return { words: 'has not joined yet', remedy: wait };
  if (verdict && !verdict.online) {
    return { words: node === undefined ? 'is not connected' : 'is offline', remedy: back };
  }
  if (node?.shutdownRequested) return { words: 'is shutting down', remedy: wait };
  if (verdict?.standby && !node?.standby) {
    const forget = (): Remedy =>
      remedy({ instructions: 'fix the failed resource on that node, then clear the failure', command: 'cleanup' });
    return { words: 'is in standby because of a resource failure', remedy: forget };
  }
  if (verdict?.standby) {
    const assumption = (each: string): string => `node ${each} unstandby`;
    return {
      words: 'is in standby',
      remedy: (each) => remedy({ command: `unstandby ${each}`, assumption: assumption(each) }),
    };
  }
  if (!verdict?.maintenance) return null;
  const { words, remedy: end } = nodeMaintenance({ model }, name);
  return { words, remedy: () => end };
}

/** Returns the reason why no resource can start on the node, or `null` if the node is available. */
export function nodeUnavailableCause(lookup: PlanIndex, name: string): Cause | null {
  const unavailable = unavailabilityOf(lookup, name);
  if (!unavailable) return null;
  return {
    key: `node ${unavailable.words}`,
    nodes: [name],
    say: (nodes) => `${listed(nodes)} ${nodes.length > 1 ? inPlural(unavailable.words) : unavailable.words}`,
    remedy: unavailable.remedy(name),
    behind: [],
  };
}

const inPlural = (words: string): string =>
  words.replace(/^is /, 'are ').replace(/^was /, 'were ').replace(/^has /, 'have ');
