/** Tests how the exit code of an operation determines the current role of a resource. */
import { describe, expect, it } from 'vitest';
import { actionsOf, changesOf, type Done, did, STARTED, smallCib } from '../small-cib.ts';

const STATEFUL = 'class="ocf" provider="pacemaker" type="Stateful"';
const after = (...operations: readonly Done[]): string =>
  smallCib({
    nodes: ['n1'],
    resources: `<clone id="all"><meta_attributes id="all-meta"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
      <primitive id="db" ${STATEFUL}><meta_attributes id="db-meta"><nvpair id="t" name="failure-timeout" value="10min"/></meta_attributes>
      </primitive></clone>`,
    history: { n1: did('db', [STARTED, ...operations], STATEFUL) },
  });
const monitor = (code: number, secondsAgo: number): Done => ({
  operation: 'monitor',
  intervalMs: 11_000,
  code,
  secondsAgo,
});

describe('a failure whose exit code indicates the promoted role', () => {
  it.each([8, 9, 191])('sets the role even after the failure has expired (exit code %i)', (code) => {
    expect(changesOf(after(monitor(code, 20_000)))).toEqual(['Recover db:0 Promoted n1 Unpromoted']);
  });

  it('restarts the resource as unpromoted, even if no monitor is configured', () => {
    expect(actionsOf(after(monitor(9, 60)))).toEqual(['db:0_demote_0@n1', 'db:0_start_0@n1', 'db:0_stop_0@n1']);
  });
});

describe('the degraded exit code', () => {
  it('is not a failure for a monitor', () => {
    expect(changesOf(after(monitor(190, 60)))).toEqual([]);
  });

  it('is a failure for any other operation', () => {
    expect(changesOf(after({ operation: 'promote', code: 190, secondsAgo: 60 }))).toEqual([
      'Recover db:0 Promoted n1 Unpromoted',
    ]);
  });
});

describe('an operation that did not complete', () => {
  it('counts as failed regardless of its exit code', () => {
    const timedOut: Done = { operation: 'monitor', intervalMs: 11_000, code: 0, status: 2, secondsAgo: 60 };
    expect(changesOf(after(timedOut))).toEqual(['Recover db:0 Unpromoted n1 Unpromoted']);
  });

  it('bans the resource from the node if the error is hard', () => {
    const noSecrets: Done = { operation: 'monitor', intervalMs: 11_000, code: 1, status: 11, secondsAgo: 60 };
    expect(changesOf(after(noSecrets))).toEqual(['Stop db:0 Unpromoted n1']);
  });
});

describe('a hard error with fencing disabled', () => {
  const left = (operation: string): readonly string[] =>
    changesOf(after({ operation: 'promote' }, { operation, code: 5, secondsAgo: 60 }));

  it('blocks the resource if the stop failed', () => {
    expect(left('stop')).toEqual([]);
  });

  it('still stops the resource if the demote failed', () => {
    expect(left('demote')).toEqual(['Stop db:0 Unpromoted n1']);
  });
});

describe('a probe that returns "not installed"', () => {
  it('marks the resource as stopped on that node, regardless of earlier operations', () => {
    const cib = smallCib({
      nodes: ['n1'],
      resources: '<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>',
      history: { n1: did('web', [STARTED, { operation: 'monitor', code: 5, expected: 7 }]) },
    });
    expect(changesOf(cib)).toEqual([]);
  });
});

it('retries a stop that failed with insufficient privileges after the failure expires', () => {
  const planned = (failureTimeout: string): readonly string[] =>
    changesOf(
      smallCib({
        nodes: ['n1'],
        resources: `<primitive id="a" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="m">
          <nvpair id="m-1" name="target-role" value="Stopped"/>
          <nvpair id="m-2" name="failure-timeout" value="${failureTimeout}"/></meta_attributes></primitive>`,
        history: { n1: did('a', [STARTED, { operation: 'stop', code: 4, secondsAgo: 600 }]) },
      }),
    );
  expect(planned('1h')).toEqual([]);
  expect(planned('5min')).toEqual(['Stop a n1']);
});
