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
class Bed {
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
    const bed = new Bed();
    let isShared = true;
    bed.onKeys = () => {
      isShared &&= bed.understandEachOther;
    };
    bed.ask(2);
    bed.deliver();
    expect(bed.answers).toEqual([null]);
    expect([...bed.keys.values()]).toEqual([['new'], ['new'], ['new']]);
    expect(isShared).toBe(true);
    bed.fresh = 'newer';
    bed.ask(1, 'again');
    bed.deliver();
    expect(bed.answers).toEqual([null, null]);
  });

  it('is rejected while a node is offline', () => {
    const bed = new Bed([1, 2]);
    bed.ask(1);
    expect(bed.answers).toEqual([expect.stringContaining('three cannot take part')]);
    expect(bed.order).toEqual([]);
  });

  it('runs only once if two nodes start it at the same time', () => {
    const bed = new Bed();
    bed.ask(1, 'first');
    bed.ask(3, 'second');
    bed.deliver();
    expect(bed.answers).toEqual([expect.stringContaining('another node'), null]);
    expect([...bed.keys.values()]).toEqual([['new'], ['new'], ['new']]);
  });

  it.each(['hold', 'use', 'drop'])('keeps a shared key and can be retried if step %s fails on a node', (step) => {
    const bed = new Bed();
    bed.broken = { node: 3, step };
    bed.ask(1);
    bed.deliver();
    expect(bed.answers).toEqual([expect.stringContaining('the disk is full')]);
    expect(bed.understandEachOther).toBe(true);
    bed.broken = null;
    bed.fresh = 'newer';
    bed.ask(2, 'again');
    bed.deliver();
    expect(bed.answers.at(-1)).toBeNull();
    expect([...bed.keys.values()]).toEqual([['newer'], ['newer'], ['newer']]);
  });

  it('keeps the key files small, and every first key on all nodes, however often it fails', () => {
    const bed = new Bed();
    bed.onKeys = () => {
      const lists = [...bed.keys.values()];
      for (const list of lists) expect(list.length).toBeLessThanOrEqual(NAMES.size + 1);
      for (const [first = ''] of lists) for (const list of lists) expect(list).toContain(first);
    };
    for (let attempt = 0; attempt < 60; attempt += 1) {
      const step = attempt < 20 ? 'hold' : (['use', 'use', 'hold', 'use', 'drop'][attempt % 5] ?? '');
      bed.broken = { node: 1 + (attempt % 3), step };
      bed.fresh = `key ${attempt}`;
      bed.ask(1 + (attempt % 2), `attempt ${attempt}`);
      bed.deliver();
      expect(bed.answers.at(-1)).toContain('the disk is full');
    }
  });

  it('keeps a shared key if a node leaves after any message', () => {
    for (let count = 0; count < 16; count += 1) {
      for (const gone of [1, 3]) {
        const bed = new Bed();
        bed.ask(1);
        bed.deliver(count);
        const rest = [1, 2, 3].filter((id) => id !== gone);
        bed.nodes.delete(gone);
        bed.order.splice(0, bed.order.length, ...bed.order.filter(({ node }) => node !== gone));
        for (const id of rest) bed.give(id, { type: 'members', nodes: rest });
        bed.deliver();
        expect(bed.understandEachOther).toBe(true);
      }
    }
  });

  it('names the unresponsive nodes on timeout', () => {
    const bed = new Bed();
    bed.nodes.delete(3);
    bed.ask(1);
    bed.deliver();
    bed.give(1, { type: 'timeout' });
    expect(bed.answers).toEqual([expect.stringContaining('missing: three')]);
  });
});
