/**
 * Tests that a running resource is stopped with the parameters it was started with, even after the configuration has
 * changed.
 */
import type { OperationInFlight } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { DATA, type DocumentTerms, documentOf, SERVICE_MEMBERS } from '../../src/managed/world/documents.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const TERMS: DocumentTerms = {
  nodes: [1, 2],
  resources: [...SERVICE_MEMBERS, 'mail'],
  stickiness: 0,
  variants: { address: 1 },
  unmanaged: [],
  failureTimeout: 'never',
  fencing: 'devices',
  fenceAction: 'off',
};

const apply = (cluster: Scene, terms: Partial<DocumentTerms>) =>
  cluster.ask('node-2', { type: 'configure', document: documentOf({ ...TERMS, ...terms }), origin: 'new.yaml' });

const waysOf = (cluster: Scene, resource: string): readonly string[] =>
  cluster.cluster.hosts.flatMap(({ agents }) => agents?.waysOf(resource) ?? []);

const mailNode = (cluster: Scene): string => cluster.placeOf('mail') ?? 'nowhere';

describe('a changed parameter', () => {
  const started = (): Scene => Scene.started({ document: documentOf(TERMS) });
  const changed = { variants: { address: 2 } };

  it('leaves no instance running with the old value', () => {
    const cluster = started();
    apply(cluster, changed);
    cluster.settle();
    expect(waysOf(cluster, 'address')).toEqual(['ocf:heartbeat:IPaddr2 {"variant":"2"}']);
  });

  it('is applied by a manager that was down during the change', () => {
    const cluster = started();
    cluster.restartManager('node-1', 2000);
    apply(cluster, changed);
    cluster.settle();
    expect(waysOf(cluster, 'address')).toEqual(['ocf:heartbeat:IPaddr2 {"variant":"2"}']);
    expect(cluster.fenced).toEqual([]);
  });
});

describe('a corrected parameter', () => {
  it('retries the resource on nodes where it had failed', () => {
    const cluster = Scene.started({
      document: documentOf(TERMS),
      agent: ({ operation, parameters }) =>
        operation === 'start' && parameters.variant === '2' ? { exitCode: 1, takesEffect: false } : null,
    });
    apply(cluster, { variants: { address: 2 } });
    cluster.settle();
    expect(waysOf(cluster, 'address')).toEqual([]);
    apply(cluster, { variants: { address: 3 } });
    cluster.settle();
    expect(waysOf(cluster, 'address')).toEqual(['ocf:heartbeat:IPaddr2 {"variant":"3"}']);
  });
});

describe('a resource removed from the configuration', () => {
  const started = (terms: Partial<DocumentTerms> = {}): Scene =>
    Scene.started({ document: documentOf({ ...TERMS, ...terms }) });
  const without = { resources: SERVICE_MEMBERS };

  it('is stopped where it runs', () => {
    const cluster = started();
    expect(mailNode(cluster)).not.toBe('nowhere');
    apply(cluster, without);
    cluster.settle();
    expect(mailNode(cluster)).toBe('nowhere');
  });

  it('is stopped even if all managers restart before the stop', () => {
    const cluster = started();
    apply(cluster, without);
    cluster.restartManager('node-1');
    cluster.restartManager('node-2');
    cluster.settle();
    expect(mailNode(cluster)).toBe('nowhere');
  });

  it('cannot be removed while it is unmanaged and running, because it would never be stopped', () => {
    const cluster = started();
    apply(cluster, { unmanaged: ['mail'] });
    const { refusal } = apply(cluster, without);
    expect(refusal?.code).toBe('NYX_CLUSTER_RESOURCE_IN_USE');
    expect(refusal?.message).toContain('mail');
    expect(apply(cluster, {}).acceptance).toBeDefined();
    expect(apply(cluster, without).acceptance).toBeDefined();
  });

  it('can be removed while unmanaged once it was stopped manually and a cleanup has detected that', () => {
    const cluster = started();
    apply(cluster, { unmanaged: ['mail'] });
    cluster.crash('mail');
    cluster.ask('node-1', { type: 'cleanup', resource: 'mail', node: null });
    cluster.settle();
    expect(apply(cluster, without).acceptance).toBeDefined();
  });

  it('keeps running until cluster-wide maintenance ends', () => {
    const cluster = started();
    apply(cluster, { unmanaged: 'all' });
    expect(apply(cluster, { ...without, unmanaged: 'all' }).acceptance).toBeDefined();
    cluster.settle();
    expect(mailNode(cluster)).not.toBe('nowhere');
    expect(cluster.warnings('node-1')).toContain('NYX_CLUSTER_REMOVED_RUNS');
    apply(cluster, without);
    cluster.settle();
    expect(mailNode(cluster)).toBe('nowhere');
    expect(cluster.warnings('node-1')).not.toContain('NYX_CLUSTER_REMOVED_RUNS');
  });
});

describe('resources removed together', () => {
  /**
   * Removes a service on a promoted disk. Returns each stop and demote, with the group members that were running on its
   * node when it began.
   */
  function removal(meanwhile: (cluster: Scene) => void = () => {}) {
    const begun: { readonly operation: OperationInFlight; readonly active: readonly string[] }[] = [];
    let cluster: Scene | null = null;
    cluster = Scene.started({
      document: documentOf({ ...TERMS, resources: [...SERVICE_MEMBERS, DATA] }),
      agent: (operation, node) => {
        const active = SERVICE_MEMBERS.filter((resource) => cluster?.placeOf(resource) === node);
        if (operation.kind === 'stop' || operation.kind === 'demote') begun.push({ operation, active });
        const isSlow =
          operation.kind === 'stop' || (operation.kind === 'demote' && cluster?.host(node).agents?.promoted.has(DATA));
        return isSlow ? { durationMs: 1000 } : null;
      },
    });
    apply(cluster, { resources: ['mail'] });
    meanwhile(cluster);
    cluster.settle();
    expect([...SERVICE_MEMBERS, DATA].map((resource) => cluster.placeOf(resource))).toEqual([null, null, null, null]);
    return begun;
  }

  it.each<[string, (cluster: Scene) => void]>([
    ['undisturbed', () => {}],
    [
      'when all managers restart meanwhile',
      (cluster) => ['node-1', 'node-2'].map((node) => cluster.restartManager(node)),
    ],
  ])('stop according to their former ordering, %s', (_, meanwhile) => {
    const above: Readonly<Record<string, readonly string[]>> = {
      address: ['web'],
      disk: ['address', 'web'],
      [DATA]: SERVICE_MEMBERS,
    };
    const early = removal(meanwhile).flatMap(({ operation: { kind, resource }, active }) =>
      active.filter((each) => above[resource]?.includes(each)).map((each) => `${kind} ${resource} below ${each}`),
    );
    expect(early).toEqual([]);
  });

  it('are demoted only on the node where they are promoted', () => {
    expect(removal().filter(({ operation }) => operation.kind === 'demote')).toHaveLength(1);
  });

  it('still get their promotable clone settings in the final operations', () => {
    const ofData = removal().filter(({ operation }) => operation.resource === DATA);
    expect(new Set(ofData.map(({ operation }) => operation.clone?.promotedMax))).toEqual(new Set([1]));
  });
});

describe('a renamed resource', () => {
  it('is probed under the new name only after it has stopped under the old name', () => {
    let cluster: Scene | null = null;
    const foundBeside: string[] = [];
    cluster = Scene.started({
      document: documentOf(TERMS),
      agent: ({ kind, resource }, node) => {
        if (kind === 'probe' && resource === 'queue' && cluster?.placeOf('mail') === node) foundBeside.push(node);
        return kind === 'stop' ? { durationMs: 1000 } : null;
      },
    });
    apply(cluster, { resources: [...SERVICE_MEMBERS, 'queue'] });
    cluster.settle();
    expect(foundBeside).toEqual([]);
    expect(cluster.placeOf('queue')).not.toBeNull();
  });
});

describe('a resource whose stop has failed once', () => {
  it.each(['ignore', 'block'])('is stopped when it is removed, without fencing, after on-fail %s', (onFail) => {
    const operations = `{ stop: { on-fail: ${onFail} }, monitor: { interval: 2s } }`;
    let stops = 0;
    const cluster = Scene.started({
      document: document(`  extra: { agent: "ocf:heartbeat:Dummy", operations: ${operations} }\n`, 2),
      agent: ({ kind, resource }) =>
        kind === 'stop' && resource === 'extra' && stops++ === 0 ? { exitCode: 1 } : null,
    });
    cluster.crash('extra');
    cluster.runFor(5000);
    cluster.ask('node-2', { type: 'configure', document: document('', 2), origin: 'new.yaml' });
    cluster.settle();
    expect([cluster.core('node-2').state.removal, cluster.placeOf('extra'), cluster.fenced]).toEqual([null, null, []]);
  });
});
