/** All troubleshooting situations. `test/tidy/procedures.test.ts` checks that they cover the documentation. */
import { NETWORK_SITUATIONS } from './networks.ts';
import { NODE_SITUATIONS } from './nodes.ts';
import { RESOURCE_SITUATIONS } from './resources.ts';

export const SITUATIONS = [...RESOURCE_SITUATIONS, ...NODE_SITUATIONS, ...NETWORK_SITUATIONS];
