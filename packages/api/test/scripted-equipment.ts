/**
 * A fake host with two agents, fence devices that work unless they are named `dead`, and a failing alert recipient. The real
 * ones are tested with real nodes.
 */
import type { Equipment } from '@nyx/contract';

export const scriptedEquipment: Equipment = {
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
        isSecret: false,
        required: true,
        defaultValue: null,
        values: [],
      },
    ],
    actions: [],
  }),
  storeSecret: async () => ({ changed: true, missingOn: [] }),
  testDevice: async (device) => {
    const works = device !== 'dead';
    return { works, attempts: [{ works, message: works ? `${device} answers` : `${device} is silent` }] };
  },
  receivers: () => [{ id: 'chat', to: 'mattermost', events: ['service'] }],
  testAlert: async (alert) => ({ works: false, attempts: [{ works: false, message: `${alert} is silent` }] }),
};
