/** Tests that the explanation of a service that is down for its clients claims no more than the cluster knows. */
import type { ResourceStatus } from '@nyx/contract';
import { expect, it } from 'vitest';
import { localApi } from './fixtures.ts';
import { ScriptedCluster } from './scripted-cluster.ts';
import { healthyStatus } from './statuses.ts';

it.each<[string, Partial<ResourceStatus>]>([
  ['although its resources are running', {}],
  ['and Nyx does not monitor its resources in maintenance mode', { state: 'maintenance' }],
  ['and Nyx last saw res_nginx stopped', { state: 'maintenance', node: null }],
])('says that the service is down, %s', async (clause, change) => {
  const cluster = new ScriptedCluster();
  const status = healthyStatus();
  cluster.show({
    ...status,
    services: status.services.map((each) => ({ ...each, state: 'down', cause: 'The client probe fails.' })),
    resources: status.resources.map((each) => (each.id === 'res_nginx' ? { ...each, ...change } : each)),
  });
  const api = await localApi(cluster);
  const answer = await api.inject({ method: 'GET', url: '/api/v1/resources/res_ip/why' });
  expect(answer.json().sentence).toBe(`nyx-service is down for its clients, ${clause}`);
});
