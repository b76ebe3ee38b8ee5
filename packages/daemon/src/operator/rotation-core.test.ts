import { describe, expect, it } from 'vitest';
import {
  keysAfter,
  RotationCore,
  type RotationInput,
  type RotationMessage,
  type RotationWork,
} from './rotation-core.ts';

const NAMES = new Map([
  [1, 'one'],
  [2, 'two'],
  [3, 'three'],
]);

/** Simulates three nodes that receive messages in one agreed order. Each node has its own key list. */
class Fixture {
  readonly nodes = new Map([...NAMES.keys()].map((id) => [id, new RotationCore(id, NAMES)]));
  readonly keys = new Map([...NAMES.keys()].map((id) => [id, ['old']]));
  readonly answers: (string | null)[] = [];
  readonly order: { readonly node: number; readonly message: RotationMessage }[] = [];
  /** The key that the next rotation distributes. */
  fresh = 'new';
  /** Called after each change of a node's keys. */
  onKeys: () => void = () => {};
  /** Makes the given step fail on the given node. */
  broken: { readonly node: number; readonly step: string } | null = null;

  constructor(present: readonly number[] = [1, 2, 3]) {
    for (const id of present) this.give(id, { type: 'members', nodes: present });
  }

  give(id: number, input: RotationInput): void {
    for (const work of this.nodes.get(id)?.step(input) ?? []) this.#carryOut(id, work);
  }

  ask(id: number, rotation = 'r'): void {
    this.give(id, { type: 'ask', rotation, publicKey: `public ${id}` });
  }

  /** Delivers up to `count` queued messages to all nodes. */
  deliver(count = 1000): void {
    for (let each = 0; each < count; each += 1) {
      const next = this.order.shift();
      if (!next) return;
      for (const id of this.nodes.keys()) this.give(id, { type: 'message', ...next });
    }
  }

  #carryOut(id: number, work: RotationWork): void {
    const held = this.keys.get(id) ?? [];
    switch (work.type) {
      case 'send':
        this.order.push({ node: id, message: work.message });
        return;
      case 'answer':
        this.answers.push(work.refusal);
        return;
      case 'offer':
        this.order.push({
          node: id,
          message: { step: 'offer', rotation: work.rotation, publicKey: `public ${id}`, keyIds: held },
        });
        return;
      case 'distribute': {
        const sealed = Object.fromEntries([...work.offers.keys()].map((node) => [String(node), 'new']));
        this.order.push({ node: id, message: { step: 'hold', rotation: work.rotation, sealed, keep: work.keep } });
        return;
      }
      default: {
        if (this.broken?.node === id && this.broken.step === work.type) {
          this.give(id, { type: 'error', rotation: work.rotation, reason: 'the disk is full' });
          return;
        }
        this.keys.set(
          id,
          keysAfter(work, held, this.fresh, (key) => key),
        );
        this.onKeys();
        this.give(id, { type: 'done', rotation: work.rotation, step: work.type });
      }
    }
  }

  /** True if every pair of nodes shares a key. A sender encrypts with the first of its keys that the recipient has. */
  get understandEachOther(): boolean {
    const lists = [...this.keys.values()];
    return lists.every((one) => lists.every((other) => one.some((key) => other.includes(key))));
  }
}

describe('key rotation', () => {
  it('leaves only the new key on every node, and any two nodes share a key throughout', () => {
    const fixture = new Fixture();
    let isShared = true;
    fixture.onKeys = () => {
      isShared &&= fixture.understandEachOther;
    };
    fixture.ask(2);
    fixture.deliver();
    expect(fixture.answers).toEqual([null]);
    expect([...fixture.keys.values()]).toEqual([['new'], ['new'], ['new']]);
    expect(isShared).toBe(true);
    fixture.fresh = 'newer';
    fixture.ask(1, 'again');
    fixture.deliver();
    expect(fixture.answers).toEqual([null, null]);
  });

  it('is rejected while a node is offline', () => {
    const fixture = new Fixture([1, 2]);
    fixture.ask(1);
    expect(fixture.answers).toEqual([expect.stringContaining('three cannot take part')]);
    expect(fixture.order).toEqual([]);
  });

  it('runs only once if two nodes start it at the same time', () => {
    const fixture = new Fixture();
    fixture.ask(1, 'first');
    fixture.ask(3, 'second');
    fixture.deliver();
    expect(fixture.answers).toEqual([expect.stringContaining('another node'), null]);
    expect([...fixture.keys.values()]).toEqual([['new'], ['new'], ['new']]);
  });

  it.each(['hold', 'use', 'drop'])('keeps a shared key and can be retried if step %s fails on a node', (step) => {
    const fixture = new Fixture();
    fixture.broken = { node: 3, step };
    fixture.ask(1);
    fixture.deliver();
    expect(fixture.answers).toEqual([expect.stringContaining('the disk is full')]);
    expect(fixture.understandEachOther).toBe(true);
    fixture.broken = null;
    fixture.fresh = 'newer';
    fixture.ask(2, 'again');
    fixture.deliver();
    expect(fixture.answers.at(-1)).toBeNull();
    expect([...fixture.keys.values()]).toEqual([['newer'], ['newer'], ['newer']]);
  });

  it('keeps the key files small, and every first key on all nodes, however often it fails', () => {
    const fixture = new Fixture();
    fixture.onKeys = () => {
      const lists = [...fixture.keys.values()];
      for (const list of lists) expect(list.length).toBeLessThanOrEqual(NAMES.size + 1);
      for (const [first = ''] of lists) for (const list of lists) expect(list).toContain(first);
    };
    for (let attempt = 0; attempt < 60; attempt += 1) {
      const step = attempt < 20 ? 'hold' : (['use', 'use', 'hold', 'use', 'drop'][attempt % 5] ?? '');
      fixture.broken = { node: 1 + (attempt % 3), step };
      fixture.fresh = `key ${attempt}`;
      fixture.ask(1 + (attempt % 2), `attempt ${attempt}`);
      fixture.deliver();
      expect(fixture.answers.at(-1)).toContain('the disk is full');
    }
  });

  it('keeps a shared key if a node leaves after any message', () => {
    for (let count = 0; count < 16; count += 1) {
      for (const gone of [1, 3]) {
        const fixture = new Fixture();
        fixture.ask(1);
        fixture.deliver(count);
        const rest = [1, 2, 3].filter((id) => id !== gone);
        fixture.nodes.delete(gone);
        fixture.order.splice(0, fixture.order.length, ...fixture.order.filter(({ node }) => node !== gone));
        for (const id of rest) fixture.give(id, { type: 'members', nodes: rest });
        fixture.deliver();
        expect(fixture.understandEachOther).toBe(true);
      }
    }
  });

  it('names the unresponsive nodes on timeout', () => {
    const fixture = new Fixture();
    fixture.nodes.delete(3);
    fixture.ask(1);
    fixture.deliver();
    fixture.give(1, { type: 'timeout' });
    expect(fixture.answers).toEqual([expect.stringContaining('missing: three')]);
  });
});
