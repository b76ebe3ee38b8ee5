import { nodeId } from '@nyx/foundation';
import { describe, expect, it } from 'vitest';
import { ExpectedVotes } from './expected-votes.ts';

const [ONE, TWO] = [nodeId(1), nodeId(2)];

describe('expected votes set at runtime', () => {
  it('take effect only once every member has persisted them', () => {
    const votes = new ExpectedVotes(3, null);
    votes.enter([ONE, TWO]);
    const set = { version: votes.nextVersion, votes: 5 };
    expect(votes.proposed(set)).toEqual(set);
    expect(votes.stored(ONE, set)).toBe(false);
    expect(votes.effective).toBe(3);
    expect(votes.stored(TWO, set)).toBe(true);
    expect(votes.effective).toBe(5);
  });

  it('are rejected if they are below the total votes or have a stale version', () => {
    const votes = new ExpectedVotes(3, { version: 4, votes: 5 });
    votes.enter([ONE]);
    expect(votes.proposed({ version: 9, votes: 2 })).toBeNull();
    expect(votes.proposed({ version: 4, votes: 7 })).toBeNull();
    expect(votes.effective).toBe(5);
  });

  it('use the largest value of any member until all have persisted the latest', () => {
    const votes = new ExpectedVotes(3, { version: 1, votes: 7 });
    votes.enter([ONE, TWO]);
    const latest = { version: 2, votes: 5 };
    expect(
      votes.synchronize([
        { member: ONE, set: votes.announcement() },
        { member: TWO, set: latest },
      ]),
    ).toEqual(latest);
    expect(votes.effective).toBe(7);
    votes.storedHere(latest);
    expect(votes.stored(ONE, latest)).toBe(true);
    expect(votes.effective).toBe(5);
    expect(votes.announcement()).toEqual(latest);
  });

  it('converge to the same value when two partitions with different values merge', () => {
    const sets = [
      { member: ONE, set: { version: 1, votes: 4 } },
      { member: TWO, set: { version: 1, votes: 6 } },
    ];
    for (const own of sets) {
      const votes = new ExpectedVotes(3, own.set);
      votes.enter([ONE, TWO]);
      const stores = votes.synchronize(sets);
      expect(votes.effective).toBe(6);
      expect(stores).toEqual(own.member === ONE ? { version: 1, votes: 6 } : null);
      expect(votes.stored(ONE, { version: 1, votes: 6 })).toBe(true);
      expect(votes.effective).toBe(6);
    }
  });

  it('are proposed again if a member persisted them only after the ring ended', () => {
    const votes = new ExpectedVotes(3, null);
    votes.enter([ONE, TWO]);
    const late = { version: 1, votes: 5 };
    expect(votes.adopt(late)).toEqual(late);
    expect(votes.stored(ONE, late)).toBe(false);
    expect(votes.stored(TWO, late)).toBe(true);
    expect(votes.effective).toBe(5);
    expect(votes.adopt(late)).toBeNull();
    expect(votes.adopt({ version: 2, votes: 1 })).toBeNull();
  });

  it('are accepted regardless of what the local node has persisted', () => {
    const votes = new ExpectedVotes(3, null);
    votes.enter([ONE, TWO]);
    votes.storedHere({ version: 1, votes: 5 });
    const set = { version: 1, votes: 4 };
    expect(votes.proposed(set)).toEqual(set);
  });

  it('can be reset to the total votes', () => {
    const votes = new ExpectedVotes(3, { version: 1, votes: 5 });
    votes.enter([ONE]);
    const set = { version: votes.nextVersion, votes: 3 };
    votes.proposed(set);
    votes.stored(ONE, set);
    expect(votes.effective).toBe(3);
  });

  it('default to the total votes, even while members have different node lists', () => {
    const votes = new ExpectedVotes(1, null);
    votes.enter([ONE, TWO]);
    const ahead = { version: 0, votes: 2 };
    const announced = [
      { member: ONE, set: votes.announcement() },
      { member: TWO, set: ahead },
    ];
    // Expected votes that no operator has set are not persisted, because the stored value would still apply after nodes
    // are removed.
    expect(votes.synchronize(announced)).toBeNull();
    expect(votes.effective).toBe(2);
    votes.configure(3);
    expect(votes.effective).toBe(3);
    votes.configure(2);
    expect(votes.effective).toBe(2);
  });

  it('keep a set value unless the total votes exceed it', () => {
    const votes = new ExpectedVotes(2, { version: 1, votes: 4 });
    votes.configure(3);
    expect(votes.effective).toBe(4);
    votes.configure(5);
    expect(votes.effective).toBe(5);
  });
});
