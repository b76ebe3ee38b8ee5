/** Configurations for test clusters: a fence device for each node and a group of three resources. */
import { documentOf, SERVICE_MEMBERS } from '../../src/managed/world/documents.ts';

export const GROUP = SERVICE_MEMBERS;

/** Returns a configuration with `extra` appended directly after the resources. */
export const document = (extra = '', nodeCount = 2): string => {
  const whole = documentOf({
    nodes: Array.from({ length: nodeCount }, (_, index) => index + 1),
    resources: GROUP,
    stickiness: 0,
    variants: {},
    unmanaged: [],
    failureTimeout: 'never',
    fencing: 'devices',
    fenceAction: 'off',
  });
  return whole.replace(/defaults:.*\n$/, extra);
};
