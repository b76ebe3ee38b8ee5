import type { HostState } from '@nyx/contract';
import { expect, it } from 'vitest';
import type { Handover } from './handover.ts';
import { checkVolumes } from './remaining-handlers.ts';

const DOCUMENT = `cluster: c
nodes: { a: { id: 1, links: [10.0.0.1] }, b: { id: 2, links: [10.0.0.2] } }
fencing: { power: { agent: fence_lab, targets: [a, b] } }
resources: { data: { promotable: {}, primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: r0 } } } }
`;

it.each<[HostState['unsupportedDrbd'][number]['feature'], RegExp]>([
  ['third-host', /^On b, the DRBD resource r0 has a third host.*drbdadm adjust r0/],
  ['quorum', /^On b, the DRBD resource r0 uses DRBD's own quorum.*quorum to off/],
])(
  'refuses the DRBD feature %s on one host, whatever the options, after only an inspection',
  async (feature, reason) => {
    const steps: string[] = [];
    const state = { handlers: [], manualVolumes: [], unsupportedDrbd: [] };
    const step = async (name: string) => {
      steps.push(name);
      return [
        { node: 'a', state },
        { node: 'b', state: { ...state, unsupportedDrbd: [{ name: 'r0', feature }] } },
      ];
    };
    const api = { handover: { step }, nodes: async () => [{ name: 'a' }, { name: 'b' }] };
    const handover = { api, options: { has: () => true } } as unknown as Handover;
    await expect(checkVolumes(handover, DOCUMENT)).rejects.toThrow(reason);
    expect(steps).toEqual(['inspect']);
  },
);
