/** The IDs and origins of the constraints that Nyx generates. No configured constraint has a space in its ID. */
import type { LocationConstraint } from './constraint.ts';

type Identity = Pick<LocationConstraint, 'id' | 'origin'>;

export const GENERATED = {
  move: (resource: string): Identity => ({ id: `move of ${resource}`, origin: { code: 'move', resource } }),
  ban: (resource: string): Identity => ({ id: `ban of ${resource}`, origin: { code: 'ban', resource } }),
  launchFailure: (resource: string): Identity => ({
    id: `launch failure of ${resource}`,
    origin: { code: 'launch-failure', resource },
  }),
  unfit: (node: string): Identity => ({ id: `unfit node ${node}`, origin: { code: 'unfit', node } }),
  clients: (resource: string, node: string): Identity => ({
    id: `clients reach ${resource} on ${node}`,
    origin: { code: 'clients-reach', resource, node },
  }),
  heldReplica: (resource: string, text: string): Identity => ({
    id: `held replica of ${resource}`,
    origin: { code: 'stated', text },
  }),
  unusableReplica: (resource: string, text: string): Identity => ({
    id: `unusable replica of ${resource}`,
    origin: { code: 'stated', text },
  }),
};
