/**
 * Random faults for the membership soak test. They are generated from a seed and applied one at a time, each for a
 * limited duration.
 */

import type { RingTestbed } from '../../packages/membership/bench/testbed.ts';
import type { SeededNumbers } from '../lab/seeded-numbers.ts';

/** A ring process that can be paused, resumed, killed and restarted. */
export interface SoakNode {
  signal(name: 'SIGSTOP' | 'SIGCONT' | 'SIGKILL'): void;
  start(): void;
}

export interface Fault {
  readonly words: string;
  /** The duration of the fault. */
  readonly forMs: number;
  readonly strike: () => void;
  readonly revert: () => void;
}

/** Returns the next random fault. */
export function drawFault(random: SeededNumbers, testbed: RingTestbed, nodes: readonly SoakNode[]): Fault {
  const index = random.below(nodes.length);
  const other = (index + 1 + random.below(nodes.length - 1)) % nodes.length;
  const node = nodes[index] as SoakNode;
  const name = `node ${index + 1}`;
  const forMs = random.between(30, 4000);
  switch (random.below(7)) {
    case 0:
      return {
        words: `${name} loses all links for ${forMs} ms`,
        forMs,
        strike: () => testbed.setPorts(index, 'down'),
        revert: () => testbed.setPorts(index, 'up'),
      };
    case 1: {
      const link = random.below(2);
      return {
        words: `${name} loses link ${link} for ${forMs} ms`,
        forMs,
        strike: () => testbed.setPorts(index, 'down', link),
        revert: () => testbed.setPorts(index, 'up', link),
      };
    }
    case 2:
      return losing(testbed, index, other, 100, forMs);
    case 3:
      return losing(testbed, index, other, random.between(5, 50), forMs);
    case 4: {
      const percent = random.between(2, 30);
      const all = nodes.map((_, each) => each);
      return {
        words: `${percent} % of all packets are lost for ${forMs} ms`,
        forMs,
        strike: () => {
          for (const to of all) for (const from of all) if (from !== to) testbed.lose(from, to, percent);
        },
        revert: () => {
          for (const to of all) testbed.loseNothing(to);
        },
      };
    }
    case 5: {
      const pauseMs = random.between(20, 1500);
      return {
        words: `${name} is frozen for ${pauseMs} ms`,
        forMs: pauseMs,
        strike: () => node.signal('SIGSTOP'),
        revert: () => node.signal('SIGCONT'),
      };
    }
    default:
      return {
        words: `${name} is killed and restarted after ${forMs} ms`,
        forMs,
        strike: () => node.signal('SIGKILL'),
        revert: () => node.start(),
      };
  }
}

function losing(testbed: RingTestbed, from: number, to: number, percent: number, forMs: number): Fault {
  return {
    words: `${percent} % of packets from node ${from + 1} to node ${to + 1} are lost for ${forMs} ms`,
    forMs,
    strike: () => testbed.lose(from, to, percent),
    revert: () => testbed.loseNothing(to),
  };
}
