import { detectionSkewMs, ringFormationExcessMs, suspicionTimeoutOf } from '@nyx/config';
import { contactLeadMs, TIMING_PROFILES, type TimingView } from '@nyx/membership';
import { expect, test } from 'vitest';
import { effectiveTiming } from './local-configuration.ts';

const formationMs = ({ tokenTimeoutMs, consensusTimeoutMs }: TimingView): number => tokenTimeoutMs + consensusTimeoutMs;

test.each(['fast', 'default', 'wide-area', 'vm'] as const)(
  'the manager and the ring agree on the timeouts of %s',
  (profile) => {
    expect(suspicionTimeoutOf({ profile, values: {} })).toBe(TIMING_PROFILES[profile].suspicionTimeoutMs);
    expect(detectionSkewMs([TIMING_PROFILES[profile]])).toBe(contactLeadMs(TIMING_PROFILES[profile]) + 100);
    for (const values of [{ tokenTimeoutMs: 20_000 }, { consensusTimeoutMs: 20_000 }]) {
      const excessMs =
        formationMs(effectiveTiming({ timing: { profile, values } })) - formationMs(TIMING_PROFILES.default);
      expect(ringFormationExcessMs({ profile, values })).toBe(excessMs);
    }
  },
);
