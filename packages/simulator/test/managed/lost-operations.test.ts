/** Tests that an operation in flight on a lost node neither blocks nor disturbs a resource that starts without fencing. */
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const COMMANDS = {
  restart: { type: 'restart', resource: 'floating' },
  move: { type: 'move', resource: 'floating', node: 'node-3' },
} as const;

/** Longer than the DC waits for the result of an operation. */
const OBSERVED_MS = 120_000;

describe.each(['quorum', 'nothing'])('with `requires: %s`', (requires) => {
  it.each([
    ['stop', 'move'],
    ['stop', 'restart'],
    ['start', 'restart'],
  ] as const)('the loss of a node during the %s of a %s is followed by one start', (operation, command) => {
    let isSlow = false;
    const resource = `  floating: { agent: ocf:heartbeat:Dummy, requires: ${requires} }\n`;
    const cluster = Scene.started({
      nodeCount: 3,
      document: document(`${resource}constraints: [{ locate: floating, prefer: node-2 }]\n`, 3),
      deviceWorks: () => false,
      agent: (each, node) =>
        isSlow && each.operation === operation && node === 'node-2' ? { durationMs: 9000 } : null,
    });
    isSlow = true;
    const from = cluster.log.length;
    cluster.ask('node-1', COMMANDS[command]);
    cluster.runUntil(() => cluster.log.slice(from).includes(`${operation} floating node-2`));
    cluster.runFor(500);
    cluster.kill('node-2');
    for (const durationMs of [20_000, OBSERVED_MS]) {
      cluster.runFor(durationMs);
      const onSurvivors = cluster.log.slice(from).filter((line) => /^(start|stop) floating node-[13]/.test(line));
      expect(onSurvivors).toEqual([expect.stringMatching(/^start/)]);
    }
  });
});
