/** Configurations for test clusters: a fence device for each node and a group of three resources. */
import { type DocumentTerms, documentOf, SERVICE_MEMBERS } from '../../src/managed/world/documents.ts';

export const GROUP = SERVICE_MEMBERS;

/** Returns a configuration with `extra` appended directly after the resources. */
export const document = (extra = '', nodeCount = 2, terms: Partial<DocumentTerms> = {}): string => {
  const whole = documentOf({
    nodes: Array.from({ length: nodeCount }, (_, index) => index + 1),
    resources: GROUP,
    stickiness: 0,
    variants: {},
    unmanaged: [],
    failureTimeout: 'never',
    fencing: 'devices',
    fenceAction: 'off',
    ...terms,
  });
  // The devices in these tests cut the power within 3 s. Declaring that shortens the turns in a fence race.
  return whole
    .replaceAll('action: off', 'parameters: { power_timeout: 3 }, action: off')
    .replace(/defaults:.*\n$/, extra);
};
