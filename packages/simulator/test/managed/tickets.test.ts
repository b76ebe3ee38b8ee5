/** Tests that a revoked ticket stays revoked under any failure, because another site may have acquired it since. */
import { type TicketState, ticketChanges } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { TicketsAreEnforced } from '../../src/managed/checkers/tickets.ts';
import { ticketConstraint } from '../../src/managed/world/tickets.ts';
import { document, GROUP } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const NEED = { ticket: 'site', allows: 'service', resources: GROUP, isForPromotion: false, onLoss: 'stop' } as const;
const REVOKE = { type: 'ticket', ticket: 'site', state: 'revoked' } as const;

/** Returns a cluster whose service runs on node-1 under a ticket that is stored on all disks. */
function granted({ nodeCount = 2, ...options }: SceneOptions = {}): Scene {
  const text = document(`constraints:\n  - ${ticketConstraint(NEED)}\n`, nodeCount);
  const cluster = new Scene({ ...options, nodeCount, document: text });
  cluster.cluster.addChecker(new TicketsAreEnforced(cluster.cluster, [NEED]));
  cluster.boot();
  cluster.settle();
  cluster.ask('node-1', { ...REVOKE, state: 'granted' });
  cluster.settle();
  cluster.expectService('node-1');
  return cluster;
}

/** Calls `then` right after a manager answers a command or an attribute write, with the error code or `null`. */
function onAnswer(cluster: Scene, then: (refusal: string | null) => void): void {
  cluster.cluster.addChecker({
    property: 'no property: this checker only listens for replies',
    evaluations: 0,
    onStep(_host, _input, { replies, attributesWritten }) {
      for (const answer of [...replies, ...attributesWritten]) {
        const code = 'refusal' in answer ? (answer.refusal?.code ?? null) : null;
        cluster.cluster.queue.after(0, () => then(code));
      }
    },
  });
}

function setTicketAsBooth(cluster: Scene, name: string, state: TicketState): void {
  const changes = ticketChanges('site', state, 0);
  cluster.host(name).manager?.take({ type: 'write-attributes', writeId: state, changes });
}

const isGranted = (cluster: Scene, name: string): boolean =>
  cluster.read(name, { scope: 'ticket', owner: 'site', name: 'granted' }) === 'true';

describe('a ticket change from booth', () => {
  it.each(['revoked', 'standby'] as const)(
    'survives a restart of all managers once it is acknowledged: %s',
    (state) => {
      const cluster = granted();
      const answers: (string | null)[] = [];
      onAnswer(cluster, (refusal) => {
        answers.push(refusal);
        for (const { name } of cluster.cluster.hosts) cluster.restartManager(name);
      });
      setTicketAsBooth(cluster, 'node-2', state);
      cluster.runUntil(() => answers.length > 0);
      cluster.settle();
      expect(answers).toEqual([null]);
      expect(cluster.placeOf('disk')).toBeNull();
    },
  );

  it('applies locally in a minority partition, which replies that the change is not durable', () => {
    const cluster = granted({ nodeCount: 3, deviceWorks: () => false });
    cluster.cut('node-3');
    cluster.runUntil(() => cluster.core('node-3').state.dc === 'node-3');
    const answers: (string | null)[] = [];
    onAnswer(cluster, (refusal) => answers.push(refusal));
    setTicketAsBooth(cluster, 'node-3', 'revoked');
    cluster.runUntil(() => answers.length > 0);
    expect(answers).toEqual(['NYX_CLUSTER_NOT_DURABLE']);
    expect(isGranted(cluster, 'node-3')).toBe(false);
  });
});

describe('a revocation that one node has not received', () => {
  it('is not acknowledged by one of two nodes, because its peer may fence it', () => {
    const cluster = granted({ deviceWorks: (target) => target === 'node-1' });
    // Let the ring go idle. Its token then rests at node-1, so node-1 delivers its own message before any other node
    // does.
    cluster.runFor(2000);
    cluster.cut('node-2');
    const request = cluster.submit('node-1', REVOKE);
    cluster.runUntil(() => cluster.fenced.length > 0);
    cluster.settle();
    expect(isGranted(cluster, 'node-2')).toBe(true);
    expect(request.answer ?? {}).not.toHaveProperty('acceptance');
  });

  it('is acknowledged once the other nodes have stored on disk that they continue without that node', () => {
    const cluster = granted({ nodeCount: 3, deviceWorks: () => false });
    let isAnswered = false;
    onAnswer(cluster, () => {
      isAnswered = true;
      for (const name of ['node-1', 'node-2']) cluster.restartManager(name);
      cluster.heal();
    });
    cluster.cut('node-3');
    const request = cluster.submit('node-1', REVOKE);
    cluster.runUntil(() => isAnswered);
    expect(request.answer).toHaveProperty('acceptance');
    cluster.settle();
    expect(isGranted(cluster, 'node-1')).toBe(false);
  });
});
