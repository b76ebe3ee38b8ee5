/** Tells `nyxctl replicate` on any node which devices, ports and node IDs this host's DRBD files have. */
import { type ClusterConfiguration, drbdLayoutsIn } from '@nyx/config';
import { DrbdLayouts } from '@nyx/contract';
import type { Log } from '@nyx/foundation';
import type { RingClient } from '@nyx/membership/client';
import { GroupSurvey } from '@nyx/membership/survey';
import { Type } from 'typebox';
import { readDrbdFiles } from '../handover/drbd-handlers.ts';

const ANSWER_LIMIT_MS = 20_000;

/**
 * Starts answering, and returns the function that collects the answers by node ID. The files are the source, because DRBD
 * may be down, as it is on a node in standby.
 */
export async function shareDrbdLayouts(ring: RingClient, configuration: () => ClusterConfiguration, log: Log) {
  const survey = new GroupSurvey(await ring.join('nyx.drbd'), {
    command: 'nyxctl replicate',
    question: Type.Object({}),
    answer: DrbdLayouts,
    respond: async () => ({ layouts: [...(await readDrbdFiles(configuration())).values()].flatMap(drbdLayoutsIn) }),
    log,
  });
  return (): Promise<ReadonlyMap<number, DrbdLayouts>> => survey.ask({}, ANSWER_LIMIT_MS);
}
