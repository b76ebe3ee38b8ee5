/** What is asked of the ring through its manager, over the manager's own connection. */
import type { RingClient } from '@nyx/membership/client';
import type { RingOperations } from '../contract/ring-operations.ts';

/** Passes on to the ring behind `ring`. */
export function ringOperations(ring: RingClient): RingOperations {
  return {
    status: () => ring.status(),
    rotateKey: async () => ({ done: [...(await ring.rotateKey())] }),
    reload: async () => ({ done: [...(await ring.reloadFiles())] }),
    expectVotes: async (votes) => ({ votes, committed: await ring.expectVotes(votes) }),
  };
}
