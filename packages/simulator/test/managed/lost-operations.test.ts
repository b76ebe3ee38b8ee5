/** Tests that an operation in flight on a lost node causes no loop for a resource that starts without fencing. */
import { expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

it.each(['quorum', 'nothing'].flatMap((requires) => ['start', 'stop'].map((operation) => ({ requires, operation }))))(
  'with `requires: $requires`, the loss of a node during the $operation is followed by one start',
  ({ requires, operation }) => {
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
    if (operation === 'start') cluster.ask('node-1', { type: 'restart', resource: 'floating' });
    else cluster.ask('node-1', { type: 'move', resource: 'floating', node: 'node-3' });
    cluster.runUntil(() => cluster.log.slice(from).includes(`${operation} floating node-2`));
    cluster.runFor(500);
    cluster.kill('node-2');
    cluster.runFor(20_000);
    expect(cluster.log.slice(from).filter((line) => /^start floating node-[13]/.test(line))).toHaveLength(1);
  },
);
