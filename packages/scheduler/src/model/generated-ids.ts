/**
 * The IDs of the constraints that the manager generates. They contain a space, so no configured constraint has one. They are
 * the same in every language, because the explanations recognize them.
 */
export const GENERATED_IDS = {
  move: (resource: string): string => `move of ${resource}`,
  ban: (resource: string): string => `ban of ${resource}`,
  launchFailure: (resource: string): string => `launch failure of ${resource}`,
  unfit: (node: string): string => `unfit node ${node}`,
  clients: (resource: string, node: string): string => `clients reach ${resource} on ${node}`,
};
