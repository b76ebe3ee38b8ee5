/** Ring commands that API callers send through the manager's own ring connection. */

import type { RingOperations } from '@nyx/contract';
import type { RingClient } from '@nyx/membership/client';

/** Returns operations that forward to `ring`. */
export function ringOperations(ring: RingClient): RingOperations {
  return {
    status: () => ring.status(),
    rotateKey: async () => ({ done: [...(await ring.rotateKey())] }),
    reload: async () => ({ done: [...(await ring.reloadFiles())] }),
    expectVotes: async (votes) => ({
      changed: (await ring.status()).membership.quorum.expectedVotes !== votes,
      votes,
      committed: await ring.expectVotes(votes),
    }),
  };
}
