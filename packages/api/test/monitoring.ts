/** The monitoring data for the clusters in `statuses.ts`, which use the reference deployment's configuration. */
import type { MonitoringView, StatusView } from '@nyx/contract';

const ABSENT = ['lost', 'fencing', 'fenced', 'left', 'never-seen'];

export const monitoringOf = ({ nodes, resources }: StatusView): MonitoringView => ({
  configuredAt: '2026-01-01T11:00:00.000Z',
  ring: '1/64',
  nodes: nodes.map(({ name, id, state }) => ({
    name,
    id,
    votes: 1,
    isMember: !ABSENT.includes(state),
    isLeaving: false,
    attributes: { rack: `r${id}` },
  })),
  thresholds: resources.map(({ id }, index) => ({ resource: id, failures: index === 0 ? null : 3 })),
  locations: [
    { constraint: '3', resource: 'nyx-service', node: 'nyx-primary', role: null, score: 50 },
    { constraint: '4', resource: 'nyx-data', node: 'nyx-secondary', role: 'Promoted', score: -1_000_000 },
  ],
});
