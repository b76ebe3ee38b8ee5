/** Clusters with the timing profile `vm`, whose hosts are paused. */
import { ringTimingOf, TIMING_PROFILES } from '@nyx/membership/timing';
import { expect, it } from 'vitest';
import { runClusterScript } from '../src/managed/script/run-cluster-script.ts';
import { SLOW_TIMINGS } from '../src/managed/world/differing-settings.ts';

it('simulates the timing that the daemon uses', () => {
  expect(SLOW_TIMINGS.vm.ring).toEqual(ringTimingOf(TIMING_PROFILES.vm));
  expect(TIMING_PROFILES.vm).toMatchObject(SLOW_TIMINGS.vm.links);
});

it.each(['2', '3', '2 witness no-devices'])(
  'survives pauses of 30 s, and fails over after a longer one: nodes %s',
  (nodes) => {
    const pauses = ['1', '2', 'all'].map((host) => `freeze ${host} 30s\nrun 33700ms`).join('\n');
    runClusterScript(`nodes ${nodes} vm
    always web on 1
    ${pauses}
    freeze 1 30s
    run 20s
    freeze 2 30s
    run 40s
    no more always
    agent web stop 40s 1
    ask 1 move service 2
    until web on 2
    until settled
    expect none lost
    expect unlogged fencing-started
    expect unlogged operation-failed
    freeze 2 600s
    until web on ${nodes.includes('witness') ? '1 400s' : '1 70s'}`);
  },
);
