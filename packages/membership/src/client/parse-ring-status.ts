/** Parses the JSON status that the ring process sends to its clients. */
import type { RingStatus } from '../contract.ts';

/** Also accepts the status of an older ring process, which keeps running during an upgrade and uses an earlier field name. */
export function parseRingStatus(json: string): RingStatus {
  const { estrangedPeers: earlierName = [], ...status } = JSON.parse(json);
  return { conflictingPeers: earlierName, differingTimings: [], ...status };
}
