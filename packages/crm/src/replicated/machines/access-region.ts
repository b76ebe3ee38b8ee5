/** The region of the node machine that tracks access to the disks and networks that fabric fence devices control. */
import type { Static } from 'typebox';
import { Num, NumOrNull, OneOf, ReadonlyFields, TextOrNull } from '../../schema-parts.ts';
import type { Harmless } from './machine.ts';

export const ACCESS_PHASES = [
  'not-unfenced',
  'fabric-fenced',
  'granting',
  'contested',
  'unfencing-failed',
  'unfenced',
  'unverified',
  'unknown',
] as const;
export type AccessPhase = (typeof ACCESS_PHASES)[number];

export type AccessEvent =
  | `UNFENCING_${'STARTED' | 'SUCCEEDED' | 'FAILED' | 'ABANDONED'}`
  | `${'FABRIC' | 'POWER'}_FENCED`
  // A fence agent may have revoked the access, but the node does not count as fenced.
  | `FENCE_AGENT_${'ENDED' | 'LOST'}`
  // All managers have restarted, and their disks may have missed a fabric fencing.
  | 'LOADED_FROM_DISK'
  // The node has not been unfenced since it booted or was fenced, so it had no access to lose.
  | 'HAD_NO_ACCESS';

/** Except in the phase `fabric-fenced`, this record applies only to `incarnation`. */
export const AccessRecord = ReadonlyFields({
  phase: OneOf(...ACCESS_PHASES),
  incarnation: NumOrNull,
  attempt: Num,
  /** The devices' definition at the last attempt, from `accessDefinitionOf`. If it changes, the node is unfenced again. */
  definition: TextOrNull,
  /** The wall-clock time of the last unfencing, or null if the node has no access. */
  unfencedMs: NumOrNull,
  /** The agent's error message, if the last finished attempt failed. */
  failure: TextOrNull,
});
export type AccessRecord = Static<typeof AccessRecord>;

export const NO_ACCESS: AccessRecord = {
  phase: 'not-unfenced',
  incarnation: null,
  attempt: 0,
  definition: null,
  unfencedMs: null,
  failure: null,
};

export const isUnfencing = ({ phase }: AccessRecord): boolean => phase === 'granting' || phase === 'contested';

const UNTIL_UNFENCING = { UNFENCING_STARTED: '#granting' } as const;
const UNTIL_DOUBT = { FENCE_AGENT_LOST: '#unverified', LOADED_FROM_DISK: '#unknown' } as const;
const AFTER_RESULT = { ...UNTIL_UNFENCING, ...UNTIL_DOUBT, FENCE_AGENT_ENDED: '#unverified' } as const;
const IN_DOUBT = { ...UNTIL_UNFENCING, HAD_NO_ACCESS: '#not-unfenced' } as const;

const HARMLESS_WITHOUT_ACCESS =
  'The node does not count as having access, so it is unfenced before it starts a resource.';

export const accessRegion = {
  initial: 'not-unfenced',
  on: { FABRIC_FENCED: '#fabric-fenced', POWER_FENCED: '#not-unfenced' },
  meta: {
    UNFENCING_ABANDONED: 'Every node that joins or is fenced gets this event, even if it was not being unfenced.',
    FENCE_AGENT_ENDED: HARMLESS_WITHOUT_ACCESS,
    FENCE_AGENT_LOST: HARMLESS_WITHOUT_ACCESS,
    LOADED_FROM_DISK: HARMLESS_WITHOUT_ACCESS,
    HAD_NO_ACCESS: 'The access is not in doubt.',
  } satisfies Harmless<AccessEvent>,
  states: {
    'not-unfenced': {
      id: 'not-unfenced',
      description: 'Has not been unfenced, or needs no unfencing.',
      on: UNTIL_UNFENCING,
    },
    'fabric-fenced': {
      id: 'fabric-fenced',
      description: 'Its old resources may still be running, in any incarnation. It stops them before it is unfenced.',
      on: UNTIL_UNFENCING,
    },
    unfencing: {
      initial: 'granting',
      on: { UNFENCING_FAILED: '#unfencing-failed', UNFENCING_ABANDONED: '#unverified', ...UNTIL_DOUBT },
      states: {
        granting: {
          id: 'granting',
          description: 'Runs the agents that give it access.',
          on: { UNFENCING_SUCCEEDED: '#unfenced', FENCE_AGENT_ENDED: '#contested' },
        },
        contested: {
          id: 'contested',
          description: 'A fence agent ended during the unfencing, and either may take effect last.',
          on: { UNFENCING_SUCCEEDED: '#unverified' },
        },
      },
    },
    'unfencing-failed': { id: 'unfencing-failed', description: 'Unfencing will be retried.', on: AFTER_RESULT },
    unfenced: { id: 'unfenced', description: 'Has access.', on: AFTER_RESULT },
    unverified: {
      id: 'unverified',
      description: 'May have lost its access. No resource was taken over, so it is unfenced again at once.',
      on: { ...IN_DOUBT, LOADED_FROM_DISK: '#unknown' },
    },
    unknown: {
      id: 'unknown',
      description: 'May have been fabric-fenced. It is unfenced once none of its resources can be running elsewhere.',
      on: IN_DOUBT,
    },
  },
} as const;
