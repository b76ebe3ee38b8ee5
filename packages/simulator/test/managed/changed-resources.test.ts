/**
 * Tests that a running resource is stopped with the parameters it was started with, even after the configuration has
 * changed.
 */
import type { OperationInFlight } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { DATA, type DocumentTerms, documentOf, SERVICE_MEMBERS } from '../../src/managed/world/documents.ts';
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

  it('leaves nothing of the old one behind', () => {
    const cluster = started();
    apply(cluster, changed);
    cluster.settle();
    expect(waysOf(cluster, 'address')).toEqual(['ocf:heartbeat:IPaddr2 {"variant":"2"}']);
  });

  it('is found out by a manager that was away when it came', () => {
    const cluster = started();
    cluster.restartManager('node-1', 2000);
    apply(cluster, changed);
    cluster.settle();
    expect(waysOf(cluster, 'address')).toEqual(['ocf:heartbeat:IPaddr2 {"variant":"2"}']);
    expect(cluster.fenced).toEqual([]);
  });
});

describe('a corrected parameter', () => {
  it('has the resource tried again where it had failed', () => {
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

describe('a resource that is taken out of the configuration', () => {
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

  it('is stopped also where all managers end before they have done it', () => {
    const cluster = started();
    apply(cluster, without);
    cluster.restartManager('node-1');
    cluster.restartManager('node-2');
    cluster.settle();
    expect(mailNode(cluster)).toBe('nowhere');
  });

  it('is not taken out while it is unmanaged and runs, because nobody would stop it', () => {
    const cluster = started();
    apply(cluster, { unmanaged: ['mail'] });
    const { refusal } = apply(cluster, without);
    expect(refusal?.code).toBe('NYX_CLUSTER_RESOURCE_IN_USE');
    expect(refusal?.message).toContain('mail');
    expect(apply(cluster, {}).acceptance).toBeDefined();
    expect(apply(cluster, without).acceptance).toBeDefined();
  });

  it('is taken out though unmanaged once a person has stopped it, and a cleanup has seen that', () => {
    const cluster = started();
    apply(cluster, { unmanaged: ['mail'] });
    cluster.crash('mail');
    cluster.ask('node-1', { type: 'cleanup', resource: 'mail', node: null });
    cluster.settle();
    expect(apply(cluster, without).acceptance).toBeDefined();
  });

  it('runs until the maintenance of everything is over', () => {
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

describe('resources that are taken out together', () => {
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
    ['where all managers end meanwhile', (cluster) => ['node-1', 'node-2'].map((node) => cluster.restartManager(node))],
  ])('stop in the order that they had, %s', (_, meanwhile) => {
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

  it('are demoted where they are promoted, and nowhere else', () => {
    expect(removal().filter(({ operation }) => operation.kind === 'demote')).toHaveLength(1);
  });

  it('are told to the last that they are of a promotable clone', () => {
    const ofData = removal().filter(({ operation }) => operation.resource === DATA);
    expect(new Set(ofData.map(({ operation }) => operation.clone?.promotedMax))).toEqual(new Set([1]));
  });
});

describe('a resource that is given another name', () => {
  it('is looked for under the new one only after it has stopped under the old one', () => {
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
