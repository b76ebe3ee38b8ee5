/**
 * Fuzzes two correct ring members with one faulty member, in virtual time.
 *
 * The faulty member runs the production code and has the cluster key, but its frames and link messages are mutated
 * before encryption. Datagrams in flight are also corrupted, replayed and forged. After each round the faulty member
 * goes silent and the correct members must form a two-node ring. Finally the client socket is fuzzed: see
 * `client-frames.ts`.
 *
 * Usage: `pnpm fuzz membership [--datagrams N] [--client-frames N] [--seed S]`. The seed increases by one per round, so
 * `--seed S --datagrams 1` repeats a single round. The last line of stdout is a JSON object. The exit status is 1 if a
 * correct member threw, the ring did not recover, a correct client was not served, or memory grew.
 */
import { parseArgs } from 'node:util';
import { incarnation, type NodeId, nodeId, nodeName } from '@nyx/foundation';
import type { FrameToSend } from '../src/core/boundary.ts';
import { LinksCore } from '../src/core/links/links-core.ts';
import type { LinkedNode } from '../src/core/links/links-io.ts';
import { NodeCore, type NodeEffects, type NodeEvent, type NodeTimer } from '../src/core/node.ts';
import type { Keyring, SessionKey } from '../src/core/protection/keyring.ts';
import { createMembershipCore } from '../src/core/ring/membership-core.ts';
import { DEFAULT_RING_LIMITS, RING_FORMAT } from '../src/core/ring/options.ts';
import { createNodeKeyring } from '../src/io/node-keyring.ts';
import { ringTimingOf, TIMING_PROFILES } from '../src/io/timing-profiles.ts';
import { LinkMessage } from '../src/protocol/links.ts';
import { Frame } from '../src/protocol/ring.ts';
import { fuzzClients } from './client-frames.ts';
import { Chance, changed, otherBytes } from './mutation.ts';

const { values } = parseArgs({
  options: {
    datagrams: { type: 'string', default: '200000' },
    'client-frames': { type: 'string', default: '100000' },
    seed: { type: 'string', default: '1' },
  },
});
const DATAGRAMS_WANTED = Number(values.datagrams);
const ROUND_DATAGRAMS = 20_000;
const HEAL_MS = 20_000;
const FAULTY = 2;
const GROUP = 'fuzzed';
/** Number of mutated frames that the faulty member sends per heartbeat. */
const NONSENSE_PER_BEAT = 800;
const HEAP_GROWTH_MAX_MIB = 200;
/** The first byte of a link message that carries frames: field 3 of `proto/links.proto`. */
const FRAGMENT_TAG = (3 << 3) | 2;

const chance = new Chance();
let mutatedBeforeSealing = 0;
let isFaultyNow = true;

/** A keyring that mutates the faulty member's link messages before encrypting them. */
class FaultyKeyring implements Keyring {
  readonly #keyring: Keyring;
  constructor(keyring: Keyring) {
    this.#keyring = keyring;
  }
  get keyIds(): readonly string[] {
    return this.#keyring.keyIds;
  }
  get clusterTag(): Uint8Array {
    return this.#keyring.clusterTag;
  }
  digest(text: string): Uint8Array {
    return this.#keyring.digest(text);
  }
  derive(keyId: string, sender: NodeId, session: Uint8Array): SessionKey {
    const key = this.#keyring.derive(keyId, sender, session);
    return {
      open: (nonce, header, sealed) => key.open(nonce, header, sealed),
      seal: (nonce, header, text) => {
        // Corrupt only a small random share of the faulty member's link messages. Otherwise its peers would reject it,
        // or drop its frames as duplicates.
        const isFragment = text[0]?.[0] === FRAGMENT_TAG;
        if (!isFaultyNow || !chance.isOneIn(isFragment ? 20_000 : 20)) return key.seal(nonce, header, text);
        mutatedBeforeSealing += 1;
        return key.seal(nonce, header, [changed(chance, Buffer.concat(text), LinkMessage)]);
      },
    };
  }
}

interface Flying {
  readonly atMs: number;
  readonly to: number;
  readonly link: number;
  readonly from: string;
  readonly bytes: Uint8Array;
}

const LIST: readonly LinkedNode[] = [1, 2, 3].map((id) => ({
  id: nodeId(id),
  name: nodeName(`node-${id}`),
  addresses: [`10.0.0.${id}`, `10.0.1.${id}`],
}));

/** Three nodes in virtual time. */
class World {
  nowMs = 0;
  datagrams = 0;
  readonly cores: NodeCore[];
  readonly #timers = LIST.map(() => new Map<NodeTimer, number>());
  #flying: Flying[] = [];
  readonly #recorded: Flying[] = [];
  #starts = 1;

  constructor() {
    this.cores = LIST.map((node) => this.#build(node));
    for (let index = 0; index < LIST.length; index += 1) {
      this.step(index, { type: 'start' });
      this.step(index, { type: 'client-join', client: 1, group: GROUP });
    }
  }

  step(index: number, event: NodeEvent): void {
    const core = this.cores[index];
    if (core) this.#perform(index, core.step({ ...event, nowMs: this.nowMs }));
  }

  run(durationMs: number): void {
    for (const endMs = this.nowMs + durationMs; this.nowMs < endMs;) {
      this.nowMs += 1;
      const arrived = this.#flying.filter((each) => each.atMs <= this.nowMs);
      this.#flying = this.#flying.filter((each) => each.atMs > this.nowMs);
      for (const each of arrived) this.#arrive(each);
      for (let index = 0; index < LIST.length; index += 1) this.#fire(index);
    }
  }

  /** True if the two correct members have formed a ring without the faulty one. */
  get isHealed(): boolean {
    return [0, 2].every((index) => {
      const members = this.cores[index]?.ring.view().configuration.members.map((member) => Number(member.node));
      return this.cores[index]?.ring.state() === 'operational' && members?.join() === '1,3';
    });
  }

  /** Describes the state of the correct members. */
  describe(): string {
    return [0, 2]
      .map((index) => {
        const ring = this.cores[index]?.ring;
        const { seq, representative } = ring?.ring() ?? { seq: 0, representative: 0 };
        const members = ring?.view().configuration.members.map((member) => member.node);
        return `${LIST[index]?.name} is in ${ring?.state()} after ring ${seq}.${representative} of ${members?.join()}`;
      })
      .join('; ');
  }

  #arrive(each: Flying): void {
    if (each.to !== FAULTY - 1) this.datagrams += 1;
    this.step(each.to, { type: 'datagram', link: each.link, sourceAddress: each.from, bytes: each.bytes });
  }

  #fire(index: number): void {
    for (const [timer, atMs] of [...(this.#timers[index] ?? [])]) {
      if (atMs > this.nowMs || this.#timers[index]?.get(timer) !== atMs) continue;
      this.#timers[index]?.delete(timer);
      this.step(index, { type: 'timer', timer });
    }
  }

  #perform(index: number, effects: NodeEffects): void {
    for (const request of effects.persist) {
      if (request.type === 'reserve-ring-seq') this.step(index, { type: 'ring-seq-reserved', upTo: request.upTo });
    }
    for (const { link, address, bytes } of effects.send) this.#send(index, link, address, bytes);
    for (const { timer, atMs } of effects.timers) {
      if (atMs === null) this.#timers[index]?.delete(timer);
      else this.#timers[index]?.set(timer, atMs);
    }
  }

  #send(index: number, link: number, address: string, bytes: Uint8Array): void {
    const to = LIST.findIndex((node) => node.addresses[link] === address);
    const from = LIST[index]?.addresses[link] ?? '';
    const isFaulty = index === FAULTY - 1 || to === FAULTY - 1;
    if (isFaulty && !isFaultyNow) return;
    const flying = { atMs: this.nowMs + 1, to, link, from, bytes };
    this.#flying.push(flying);
    if (!isFaultyNow) return;
    if (this.#recorded.length < 500) this.#recorded.push(flying);
    else this.#recorded[chance.below(500)] = flying;
    // Randomly corrupt, replay and forge datagrams in flight.
    if (chance.isOneIn(8)) this.#flying.push({ ...flying, bytes: otherBytes(chance, bytes) });
    const old = this.#recorded[chance.below(this.#recorded.length)];
    if (old && chance.isOneIn(8)) this.#flying.push({ ...old, atMs: this.nowMs + 1 });
    if (chance.isOneIn(50)) this.#flying.push({ ...flying, bytes: chance.bytes(chance.below(200)) });
  }

  #build({ id }: LinkedNode): NodeCore {
    const started = incarnation(this.#starts++);
    const timing = TIMING_PROFILES.default;
    const keyring = createNodeKeyring('fuzz', [new Uint8Array(32).fill(1)]);
    const isFaulty = id === FAULTY;
    const links = new LinksCore(
      { self: id, incarnation: started, nodes: LIST, timing, policy: 'passive', settings: {} },
      isFaulty ? new FaultyKeyring(keyring) : keyring,
      chance,
      this.nowMs,
    );
    const ring = createMembershipCore({
      self: id,
      incarnation: started,
      nodes: LIST.map((node) => ({ id: node.id, name: node.name, votes: 1 })),
      quorum: { twoNode: false, waitForAll: false, expectedVotes: null },
      timing: ringTimingOf(timing),
      limits: DEFAULT_RING_LIMITS,
      reservedRingSeq: 0,
      waitForAllSatisfied: true,
      formats: { min: RING_FORMAT, max: RING_FORMAT },
    });
    tapFrames(links, isFaulty);
    return new NodeCore(links, ring, timing.heartbeatIntervalMs);
  }
}

/** Recently sent frames from all members, which the faulty member mutates. */
const templates: Uint8Array[] = [];
const TEMPLATES_MAX = 400;

function remember(frames: readonly FrameToSend[]): void {
  for (const { frame } of frames) {
    if (templates.length < TEMPLATES_MAX) templates.push(frame);
    else templates[chance.below(TEMPLATES_MAX)] = frame;
  }
}

function nonsense(): FrameToSend {
  const template = templates[chance.below(templates.length)] ?? chance.bytes(20);
  mutatedBeforeSealing += 1;
  const frame = changed(chance, template, Frame);
  return { to: chance.isOneIn(2) ? nodeId(1) : nodeId(3), frame };
}

/** Records a member's outgoing frames. For the faulty member, also replaces some and injects mutated ones. */
function tapFrames(links: LinksCore, isFaulty: boolean): void {
  const honest = links.step.bind(links);
  links.step = (input) => {
    if (input.type === 'send') remember(input.frames);
    if (!isFaulty || !isFaultyNow) return honest(input);
    if (input.type === 'send') {
      const frames = input.frames.flatMap((each) => (chance.isOneIn(5) ? [nonsense()] : [each]));
      return honest({ ...input, frames });
    }
    const effects = honest(input);
    if (input.type !== 'timer') return effects;
    const frames = Array.from({ length: NONSENSE_PER_BEAT }, nonsense);
    const { datagrams: more } = honest({ type: 'send', frames, nowMs: input.nowMs });
    return { ...effects, datagrams: [...effects.datagrams, ...more] };
  };
}

const heapMiB = (): number => {
  globalThis.gc?.();
  return process.memoryUsage().heapUsed / 2 ** 20;
};

let datagrams = 0;
let rounds = 0;
const failures: string[] = [];
const drops = new Map<string, number>();
let heapAfterFirstMiB = 0;
while (datagrams < DATAGRAMS_WANTED && failures.length === 0) {
  const seed = Number(values.seed) + rounds;
  rounds += 1;
  chance.reset(seed);
  templates.length = 0;
  isFaultyNow = true;
  const world = new World();
  try {
    while (world.datagrams < ROUND_DATAGRAMS) {
      for (let index = 0; index < LIST.length; index += 1) {
        const payload = chance.bytes(chance.below(3000));
        const guarantee = chance.isOneIn(3) ? 'safe' : 'agreed';
        world.step(index, { type: 'client-multicast', client: 1, messages: [{ group: GROUP, payload, guarantee }] });
      }
      world.run(20);
    }
    isFaultyNow = false;
    for (let waitedMs = 0; waitedMs < HEAL_MS && !world.isHealed; waitedMs += 100) world.run(100);
    if (!world.isHealed) failures.push(`seed ${seed}: the honest members did not form their ring: ${world.describe()}`);
  } catch (error) {
    failures.push(`seed ${seed}: ${error instanceof Error ? error.stack : String(error)}`);
  }
  datagrams += world.datagrams;
  for (const index of [0, 2]) {
    const core = world.cores[index];
    const counted = { ...core?.links.view(world.nowMs).drops, ...core?.ring.statistics().drops };
    for (const [reason, count] of Object.entries(counted)) drops.set(reason, (drops.get(reason) ?? 0) + count);
  }
  if (rounds === 1) heapAfterFirstMiB = heapMiB();
  console.error(`round ${rounds}: ${datagrams} datagrams, ${mutatedBeforeSealing} mutated before encryption`);
}
const heapGrowthMiB = Math.round(heapMiB() - heapAfterFirstMiB);
if (heapGrowthMiB > HEAP_GROWTH_MAX_MIB) failures.push(`memory grew by ${heapGrowthMiB} MiB`);
chance.reset(Number(values.seed));
const clients = await fuzzClients(chance, Number(values['client-frames']));
failures.push(...clients.failures);
console.log(
  JSON.stringify({
    seed: Number(values.seed),
    rounds,
    datagrams,
    mutatedBeforeSealing,
    heapGrowthMiB,
    drops: Object.fromEntries(drops),
    clients,
    failures,
  }),
);
process.exitCode = failures.length === 0 ? 0 : 1;
