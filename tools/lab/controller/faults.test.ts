import { describe, expect, it } from 'vitest';
import { machinesOf } from '../topology.ts';
import { describeFault, faultsBetween, ruleSetOf, withFaults } from './faults.ts';

const machines = machinesOf(2);
const rulesOf = (faults: Parameters<typeof ruleSetOf>[0]): readonly string[] =>
  ruleSetOf(faults, machines)
    .split('\n')
    .filter((line) => line.includes('drop'))
    .map((line) => line.trim());

describe('the nftables rules for network faults', () => {
  it('cuts off a node in both directions on each given network', () => {
    expect(rulesOf(faultsBetween('nyx-primary', null, ['link-0', 'link-1'], 100, false))).toEqual([
      'iifname "n1-link-0" counter drop',
      'oifname "n1-link-0" counter drop',
      'iifname "n1-link-1" counter drop',
      'oifname "n1-link-1" counter drop',
    ]);
  });

  it('drops only the traffic between the two nodes of a pair', () => {
    expect(rulesOf(faultsBetween('nyx-primary', 'nyx-secondary', ['link-0'], 100, false))).toEqual([
      'iifname "n1-link-0" oifname "n2-link-0" counter drop',
      'iifname "n2-link-0" oifname "n1-link-0" counter drop',
    ]);
  });

  it("drops only the first node's outgoing traffic for a one-way fault", () => {
    expect(rulesOf(faultsBetween('nyx-primary', 'nyx-secondary', ['link-0'], 100, true))).toEqual([
      'iifname "n1-link-0" oifname "n2-link-0" counter drop',
    ]);
    expect(rulesOf(faultsBetween('nyx-primary', null, ['service'], 100, true))).toEqual([
      'iifname "n1-service" counter drop',
    ]);
  });

  it('drops a random percentage of frames', () => {
    expect(rulesOf(faultsBetween('nyx-secondary', null, ['link-1'], 30, true))).toEqual([
      'iifname "n2-link-1" numgen random mod 100 < 30 counter drop',
    ]);
  });

  it('replaces the whole table, which removes faults that are no longer listed', () => {
    const text = ruleSetOf([], machines);
    expect(text.indexOf('delete table')).toBeGreaterThan(text.indexOf('table bridge nyx_lab'));
    expect(rulesOf([])).toEqual([]);
  });

  it('creates no rule for a machine that is not on the network', () => {
    expect(rulesOf(faultsBetween('client', null, ['link-0'], 100, false))).toEqual([]);
  });
});

describe('the fault list', () => {
  it('replaces an earlier fault on the same path, and removes it at 0 percent', () => {
    const cut = faultsBetween('nyx-primary', null, ['link-0'], 100, false);
    const loss = faultsBetween('nyx-primary', null, ['link-0'], 20, false);
    expect(withFaults(cut, loss)).toEqual(loss);
    expect(withFaults(cut, faultsBetween('nyx-primary', null, ['link-0'], 0, false))).toEqual([]);
    expect(withFaults(cut, faultsBetween('nyx-primary', null, ['link-1'], 100, false))).toHaveLength(4);
  });

  it('formats a fault as one line', () => {
    const [fault] = faultsBetween('nyx-primary', null, ['link-0'], 100, false);
    expect(fault && describeFault(fault)).toBe('nyx-primary -> everyone on link-0: cut');
  });
});
