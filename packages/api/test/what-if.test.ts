/** Tests the prediction for a cluster that has a fault before the assumed one. */
import type { ResourceStatus, WhatIfAnswer } from '@nyx/contract';
import { expect, it, vi } from 'vitest';
import { localApi } from './fixtures.ts';
import { ScriptedCluster } from './scripted-cluster.ts';
import { healthyStatus } from './statuses.ts';

const on = (node: string | null) => (node === null ? [] : [{ node, role: 'Started' as const }]);

it.each<[string, ResourceStatus['state'], string, string | null, string]>([
  ['its other members fail over', 'blocked', 'nyx-secondary', null, 'down'],
  ['its other members stay', 'blocked', 'nyx-primary', null, 'down'],
  ['a member is stopped on purpose', 'stopped', 'nyx-secondary', null, 'down'],
  ['only its client probe fails', 'started', 'nyx-primary', 'nyx-primary', 'down'],
  ['its failed member starts', 'blocked', 'nyx-primary', 'nyx-primary', 'interrupted'],
])('says that a service is already down if %s', async (_, state, others, nginx, impact) => {
  const cluster = new ScriptedCluster();
  const status = healthyStatus();
  cluster.show({
    ...status,
    services: status.services.map((each) => ({ ...each, state: 'down' })),
    resources: status.resources.map((each) => (each.id === 'res_nginx' ? { ...each, state } : each)),
  });
  const placements = status.resources.map(({ id: resource }): WhatIfAnswer['placements'][number] =>
    resource === 'res_nginx'
      ? { resource, before: on(state === 'started' ? 'nyx-primary' : null), after: on(nginx), impact: 'none' }
      : {
          resource,
          before: on('nyx-primary'),
          after: on(others),
          impact: others === 'nyx-primary' ? 'none' : 'interrupted',
        },
  );
  vi.spyOn(cluster, 'whatIf').mockResolvedValue({ ...(await cluster.whatIf([])), placements });
  const api = await localApi(cluster);
  const answer = await api.inject({ method: 'POST', url: '/api/v1/what-if', payload: { assume: ['anything'] } });
  expect(answer.json().services).toMatchObject([{ id: 'nyx-service', alreadyDown: true, impact }]);
});

it('says that a prediction needs the fencing that has failed so far', async () => {
  const cluster = new ScriptedCluster();
  const status = healthyStatus();
  const failed = {
    target: 'nyx-primary',
    attempt: 2,
    state: 'retrying',
    reason: 'lost',
    lastError: 'timeout',
  } as const;
  cluster.show({ ...status, fencing: { ...status.fencing, pending: [failed] } });
  const api = await localApi(cluster);
  const answer = await api.inject({
    method: 'POST',
    url: '/api/v1/what-if',
    payload: { assume: ['node nyx-secondary standby'] },
  });
  expect(answer.json().obstacle).toMatch(/^Failover is blocked now.*fencing of nyx-primary/);
});
