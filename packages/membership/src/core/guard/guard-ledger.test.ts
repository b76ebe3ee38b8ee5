import { incarnation, nodeId } from '@nyx/foundation';
import { describe, expect, it } from 'vitest';
import { GuardLedger } from './guard-ledger.ts';

const [ONE, TWO, THREE] = [nodeId(1), nodeId(2), nodeId(3)];
const BORN = incarnation(7);
const guard = (node: typeof ONE, watchdogTimeoutMs = 5000, born = BORN) => ({
  node,
  incarnation: born,
  watchdogTimeoutMs,
  detectionMs: 640,
});

describe('published watchdog guarantees', () => {
  it('come from each member itself, and from the most cautious report for an absent node', () => {
    const ledger = new GuardLedger(ONE);
    ledger.enter([ONE, TWO]);
    ledger.synchronize(
      [
        { sender: ONE, guards: [guard(ONE), guard(THREE, 4000), guard(TWO, 1)] },
        { sender: TWO, guards: [guard(THREE, 9000), guard(THREE, 99_000, incarnation(6))] },
      ],
      () => BORN,
    );
    expect(ledger.all()).toEqual([guard(ONE), guard(THREE, 9000)]);
  });

  it('are sent to a new ring for this node and for absent nodes', () => {
    const ledger = new GuardLedger(ONE);
    ledger.setOwn(guard(ONE));
    ledger.enter([ONE, TWO, THREE]);
    ledger.published(TWO, guard(TWO));
    ledger.published(THREE, guard(THREE));
    ledger.enter([ONE, TWO]);
    expect(ledger.announcement()).toEqual([guard(ONE), guard(THREE)]);
  });

  it('can be changed only by the node that they describe', () => {
    const ledger = new GuardLedger(ONE);
    ledger.enter([ONE, TWO, THREE]);
    ledger.published(TWO, guard(TWO));
    ledger.published(TWO, guard(THREE, 1));
    expect(ledger.all()).toEqual([guard(TWO)]);
    ledger.published(TWO, null);
    expect(ledger.guardOf(TWO, BORN)).toBeNull();
  });

  it('apply only to the incarnation that published them', () => {
    const ledger = new GuardLedger(ONE);
    ledger.published(TWO, guard(TWO));
    expect(ledger.guardOf(TWO, incarnation(8))).toBeNull();
    expect(ledger.guardOf(TWO, BORN)).not.toBeNull();
  });

  it('confirm a reset only after every member of the current ring has waited', () => {
    const ledger = new GuardLedger(ONE);
    ledger.enter([ONE, TWO]);
    expect(ledger.waited(ONE, THREE, BORN)).toBe(false);
    ledger.enter([ONE, TWO]);
    expect(ledger.waited(TWO, THREE, BORN)).toBe(false);
    expect(ledger.waited(ONE, THREE, BORN)).toBe(true);
  });
});
