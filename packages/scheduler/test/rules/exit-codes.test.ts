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

describe('a failure that says that the resource is promoted', () => {
  it.each([8, 9, 191])('tells its role even once it has expired (exit code %i)', (code) => {
    expect(changesOf(after(monitor(code, 20_000)))).toEqual(['Demote db:0 Promoted n1 Unpromoted']);
  });

  it('leads to a new start as an unpromoted one, whether or not anything watches it', () => {
    expect(actionsOf(after(monitor(9, 60)))).toEqual([
      'db:0_cancel-monitor_11000@n1',
      'db:0_demote_0@n1',
      'db:0_start_0@n1',
      'db:0_stop_0@n1',
    ]);
  });
});

describe('the exit code for a degraded resource', () => {
  it('is no failure of a monitor', () => {
    expect(changesOf(after(monitor(190, 60)))).toEqual([]);
  });

  it('is a failure of any other operation', () => {
    expect(changesOf(after({ operation: 'promote', code: 190, secondsAgo: 60 }))).toEqual([
      'Recover db:0 Promoted n1 Unpromoted',
    ]);
  });
});

describe('an operation that did not come to its end', () => {
  it('has failed, whatever exit code was recorded', () => {
    const timedOut: Done = { operation: 'monitor', intervalMs: 11_000, code: 0, status: 2, secondsAgo: 60 };
    expect(changesOf(after(timedOut))).toEqual(['Recover db:0 Unpromoted n1 Unpromoted']);
  });

  it('bans the resource from the node where nothing there could mend it', () => {
    const noSecrets: Done = { operation: 'monitor', intervalMs: 11_000, code: 1, status: 11, secondsAgo: 60 };
    expect(changesOf(after(noSecrets))).toEqual(['Stop db:0 Unpromoted n1']);
  });
});

describe('an operation that no other try could mend, where nothing can be fenced', () => {
  const left = (operation: string): readonly string[] =>
    changesOf(after({ operation: 'promote' }, { operation, code: 5, secondsAgo: 60 }));

  it('blocks the resource after a stop', () => {
    expect(left('stop')).toEqual([]);
  });

  it('still lets it stop after a demotion', () => {
    expect(left('demote')).toEqual(['Stop db:0 Unpromoted n1']);
  });
});

describe('a probe that finds that the resource cannot run there', () => {
  it('means that it does not run there, whatever was done before', () => {
    const cib = smallCib({
      nodes: ['n1'],
      resources: '<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>',
      history: { n1: did('web', [STARTED, { operation: 'monitor', code: 5, expected: 7 }]) },
    });
    expect(changesOf(cib)).toEqual([]);
  });
});

it('a stop that was not permitted is tried again once its failure has expired', () => {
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
