/** Tells the managers which IP addresses each host has, so that a change cannot make one of them a floating address. */
import { addressesHere } from '@nyx/doctor';
import type { Log } from '@nyx/foundation';
import type { RingClient } from '@nyx/membership/client';
import { GroupSurvey } from '@nyx/membership/survey';
import { Type } from 'typebox';

/** A change waits this long for a host that does not answer. */
const ANSWER_LIMIT_MS = 2000;

/** Returns the function that asks for the addresses by node ID. A node that is offline or does not answer is left out. */
export async function shareAddresses(
  ring: RingClient,
  log: Log,
): Promise<() => Promise<ReadonlyMap<number, { readonly addresses: readonly string[] }>>> {
  const survey = new GroupSurvey(await ring.join('nyx.addresses'), {
    command: 'config check',
    question: Type.Object({}),
    answer: Type.Object({ addresses: Type.Array(Type.String()) }),
    async respond() {
      // With LVS direct routing, hosts keep the service address on their loopback interface.
      const all = [...((await addressesHere()) ?? [])];
      return { addresses: all.flatMap(([address, { name }]) => (name === 'lo' ? [] : address)) };
    },
    log,
  });
  return () => survey.ask({}, ANSWER_LIMIT_MS);
}
