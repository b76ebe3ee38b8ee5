/**
 * A fake host with two agents, fence devices that work unless they are named `dead`, and a failing alert recipient. The real
 * ones are tested with real nodes.
 */
import type { Equipment, Secrets } from '@nyx/contract';
import { NyxError } from '@nyx/foundation';

/** Returns secrets in memory. */
function scriptedSecrets(): Secrets {
  const values = new Map<string, string | null>();
  const listeners = new Set<() => void>();
  const change = async (name: string, value: string | null) => {
    const changed = (values.get(name) ?? null) !== value;
    values.set(name, value);
    for (const listener of listeners) listener();
    return { changed, usedBy: [], missingOn: [] };
  };
  return {
    list: async () =>
      [...values].flatMap(([name, value]) =>
        value === null ? [] : { name, changedAt: null, usedBy: [], missingOn: [] },
      ),
    set: change,
    remove: (name) => change(name, null),
    read: async (name) => values.get(name) ?? Promise.reject(new NyxError('NYX_HOST_SECRET_MISSING', name)),
    onChange(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}

export const scriptedEquipment = (): Equipment => ({
  agents: async () => ({ resourceAgents: ['ocf:heartbeat:IPaddr2'], fenceAgents: ['fence_ipmilan'] }),
  manualOf: async (agent) => ({
    agent,
    description: 'Manages an address',
    parameters: [
      {
        name: 'ip',
        description: 'The address',
        longDescription: '',
        type: 'string',
        secret: false,
        required: true,
        defaultValue: null,
        values: [],
      },
    ],
    actions: [],
  }),
  secrets: scriptedSecrets(),
  testDevice: async (device) => {
    const works = device !== 'dead';
    return { works, attempts: [{ works, message: works ? `${device} answers` : `${device} is silent` }] };
  },
  receivers: () => [{ id: 'chat', to: 'mattermost', events: ['service-down'] }],
  testAlert: async (alert) => ({ works: false, attempts: [{ works: false, message: `${alert} is silent` }] }),
});
