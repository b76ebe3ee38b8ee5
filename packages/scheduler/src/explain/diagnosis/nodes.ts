/** Explains why a node currently cannot run resources, or cannot start new ones. */

import { listed, t } from '@nyx/foundation';
import type { Remedy } from '../reasons.ts';
import { reasonWords } from '../words.ts';
import { type Cause, remedy } from './cause.ts';
import type { PlanIndex } from './plan-index.ts';
import { nodeMaintenance } from './requests.ts';

interface Unavailability {
  /** Returns a sentence that describes the condition, for one or more nodes that share it. */
  readonly say: (nodes: readonly string[]) => string;
  readonly remedy: (node: string) => Remedy;
}

const back = (node: string): Remedy =>
  remedy({ instructions: t`bring ${node} back online`, command: 'status', assumption: `node ${node} up` });
const wait = (): Remedy => remedy({ command: 'status' });

function unavailabilityOf({ model, plan }: Pick<PlanIndex, 'model' | 'plan'>, name: string): Unavailability | null {
  const verdict = plan.nodes.find(({ node }) => node === name);
  const node = model.nodes.find((each) => each.name === name);
  if (verdict?.unclean) {
    const reason = reasonWords(verdict.reason ?? { code: 'unclean' });
    const lost = (each: string): Remedy => remedy({ command: 'status', assumption: `node ${each} up` });
    return { say: (nodes) => t`${listed(nodes)} must be fenced first (${reason})`, remedy: lost };
  }
  if (node?.presence === 'joining') {
    return {
      say: (nodes) =>
        nodes.length > 1 ? t`${listed(nodes)} have not joined yet` : t`${listed(nodes)} has not joined yet`,
      remedy: wait,
    };
  }
  if (verdict && !verdict.online) {
    return {
      // Not "offline": the node may be running behind a firewall.
      say: (nodes) => (nodes.length > 1 ? t`${listed(nodes)} are absent` : t`${listed(nodes)} is absent`),
      remedy: back,
    };
  }
  if (node?.shutdownRequested)
    return {
      say: (nodes) => (nodes.length > 1 ? t`${listed(nodes)} are shutting down` : t`${listed(nodes)} is shutting down`),
      remedy: wait,
    };
  if (verdict?.standby && !node?.standby) {
    const forget = (): Remedy =>
      remedy({ instructions: t`fix the failed resource on that node, then clear the failure`, command: 'cleanup' });
    return {
      say: (nodes) =>
        nodes.length > 1
          ? t`${listed(nodes)} are in standby because of a resource failure`
          : t`${listed(nodes)} is in standby because of a resource failure`,
      remedy: forget,
    };
  }
  if (verdict?.standby) {
    const assumption = (each: string): string => `node ${each} unstandby`;
    return {
      say: (nodes) => (nodes.length > 1 ? t`${listed(nodes)} are in standby` : t`${listed(nodes)} is in standby`),
      remedy: (each) => remedy({ command: `unstandby ${each}`, assumption: assumption(each) }),
    };
  }
  if (!verdict?.maintenance) return null;
  const { say, remedy: end } = nodeMaintenance({ model }, name);
  return { say, remedy: () => end };
}

/** Returns the reason why no resource can start on the node, or `null` if the node is available. */
export function nodeUnavailableCause(lookup: PlanIndex, name: string): Cause | null {
  const unavailable = unavailabilityOf(lookup, name);
  if (!unavailable) return null;
  return {
    key: unavailable.say(['node']),
    nodes: [name],
    say: unavailable.say,
    remedy: unavailable.remedy(name),
    behind: [],
  };
}
