/**
 * Has the hosts of the cluster looked at: one question to a process group of its own, and an answer from each member.
 *
 * The group is not that of the manager. Nothing here becomes part of the replicated state, and a node whose manager has lost its way in
 * there can still be asked. Answers come in the order that all members see, so the moment in which the question arrives
 * is the same for all: by it their clocks are compared.
 */

import { randomUUID } from 'node:crypto';
import { type ClusterConfiguration, readConfiguration } from '@nyx/crm/configuration';
import type { DeviceTest, Doctor, Examination, FailoverTestResult, TestReport } from '@nyx/crm/contract';
import type { Log, WallClock } from '@nyx/foundation';
import { within } from '@nyx/foundation';
import type { GroupHandle, GroupMember, RingClient } from '@nyx/membership/client';
import { type Static, Type } from 'typebox';
import { Compile } from 'typebox/compile';
import { deviceReport, deviceTest } from '../core/device-report.ts';
import { HostFacts } from '../core/facts.ts';
import type { ExaminedHost, SilentNode } from '../core/finding-kind.ts';
import { judge } from '../core/findings.ts';
import { type HostLook, type Intent, lookAtHost } from './look-at-host.ts';

export const DOCTOR_GROUP = 'nyx.doctor';
/** Longer than a host gives to any part of its look. */
const ANSWERS_LIMIT_MS = 30_000;
const RING_LIMIT_MS = 5000;

/** What members tell each other, as JSON. A member that does not know the format does not answer. */
const Message = Type.Union([
  Type.Object({ format: Type.Literal(1), type: Type.Literal('look'), question: Type.String() }),
  Type.Object({
    format: Type.Literal(1),
    type: Type.Literal('seen'),
    question: Type.String(),
    /** The civil time at which the question arrived. */
    clockMs: Type.Number(),
    facts: HostFacts,
  }),
]);
type Message = Static<typeof Message>;
type Question = {
  /** By the numbers of the nodes. */
  readonly answers: Map<number, Pick<ExaminedHost, 'facts' | 'clockMs'>>;
  readonly all: PromiseWithResolvers<void>;
};

const isMessage = Compile(Message);

export interface ExaminerOptions {
  readonly ring: RingClient;
  readonly look: Omit<HostLook, 'ringStatus'>;
  /** The document in force, or the one that the cluster is to be founded with. */
  readonly document: () => string;
  readonly lastFailoverTest: () => FailoverTestResult | null;
  readonly wallClock: WallClock;
  readonly log: Log;
}

/** Reads the document for its meaning alone: what hosts say of it is theirs to say. */
export function intentOf(document: string): Intent {
  const reading = document === '' ? null : readConfiguration(document, 'the configuration', {});
  return { document, configuration: reading?.ok ? reading.configuration : null };
}

export class Examiner implements Doctor {
  readonly #options: ExaminerOptions;
  readonly #group: GroupHandle;
  #members: readonly GroupMember[] = [];
  #question: (Question & { readonly id: string }) | null = null;
  #looking: Promise<HostFacts> | null = null;
  #read = intentOf('');
  #asking: Promise<readonly ExaminedHost[]> | null = null;
  #examination: Promise<Examination> | null = null;

  private constructor(options: ExaminerOptions, group: GroupHandle) {
    this.#options = options;
    this.#group = group;
    void this.#follow();
  }

  /** From then on this node answers. Rejects where the ring is gone. */
  static async begin(options: ExaminerOptions): Promise<Examiner> {
    return new Examiner(options, await options.ring.join(DOCTOR_GROUP));
  }

  /** The configuration that hosts are examined by; `null` where the document has mistakes. */
  configuration(): ClusterConfiguration | null {
    return this.#intent().configuration;
  }

  /** Each document is read once. */
  #intent(): Intent {
    const document = this.#options.document();
    if (this.#read.document !== document) this.#read = intentOf(document);
    return this.#read;
  }

  examine(): Promise<Examination> {
    this.#examination ??= this.#examine().finally(() => {
      this.#examination = null;
    });
    return this.#examination;
  }

  /** What a look at every host says of one fence device with these targets, for people and for the cluster. Never rejects. */
  async testDevice(
    device: string,
    targets: readonly string[],
  ): Promise<{ readonly report: TestReport; readonly test: DeviceTest | null }> {
    const hosts = await this.#hosts();
    return { report: deviceReport(device, targets, hosts), test: deviceTest(device, targets, hosts) };
  }

  #hosts(): Promise<readonly ExaminedHost[]> {
    this.#asking ??= this.#askHosts().finally(() => {
      this.#asking = null;
    });
    return this.#asking;
  }

  async #askHosts(): Promise<readonly ExaminedHost[]> {
    const question = { id: randomUUID(), answers: new Map(), all: Promise.withResolvers<void>() } as const;
    this.#question = question;
    await within(this.#send({ format: 1, type: 'look', question: question.id }), RING_LIMIT_MS);
    // What keeps long messages from passing keeps answers from coming, also this node's own: then it is the one to tell.
    const own = this.#look();
    await within(question.all.promise, ANSWERS_LIMIT_MS);
    this.#question = null;
    const { node } = this.#group.self;
    if (!question.answers.has(node)) question.answers.set(node, { facts: await own, clockMs: null });
    return hostsOf(question.answers, this.configuration());
  }

  async #examine(): Promise<Examination> {
    const { ring, lastFailoverTest, wallClock, look } = this.#options;
    const hosts = await this.#hosts();
    const configuration = this.configuration();
    const status = await within(ring.status(), RING_LIMIT_MS);
    const present = new Set(status?.membership.configuration.members.map(({ name }): string => name));
    const silent = (configuration?.nodes ?? [])
      .filter(({ name }) => !hosts.some(({ node }) => node === name))
      .map(({ name }): SilentNode => ({ node: name, how: present.has(name) ? 'mute' : 'absent' }));
    return {
      at: new Date(wallClock.epochMs()).toISOString(),
      seenBy: status?.membership.self.name ?? look.hostName,
      nodes: hosts.map(({ node }) => node),
      ...judge({ configuration, hosts, silent, lastFailoverTest: lastFailoverTest() }),
    };
  }

  #send(message: Message): Promise<void> {
    return this.#group.multicast(new TextEncoder().encode(JSON.stringify(message)));
  }

  /** Ends with the ring, and with it the manager. */
  async #follow(): Promise<void> {
    try {
      for await (const event of this.#group.events) {
        if (event.type === 'message') this.#take(event.sender, event.payload);
        else if (event.kind === 'regular') this.#members = event.members;
        this.#settle();
      }
    } catch (error) {
      this.#options.log.log('debug', 'hosts are examined no more', { reason: String(error) });
    }
    this.#question?.all.resolve();
  }

  #take(sender: GroupMember, payload: Uint8Array): void {
    const message = readMessage(payload);
    if (message === null) {
      this.#options.log.log('warn', 'an answer about a host cannot be read here: its Nyx is another', {
        node: sender.node,
      });
    } else if (message.type === 'look') void this.#answer(message.question);
    else if (message.question === this.#question?.id) this.#question.answers.set(sender.node, message);
  }

  async #answer(question: string): Promise<void> {
    const { wallClock, log } = this.#options;
    const clockMs = wallClock.epochMs();
    try {
      await this.#send({ format: 1, type: 'seen', question, clockMs, facts: await this.#look() });
    } catch (error) {
      log.log('warn', 'what was seen of this host could not be told', { reason: String(error) });
    }
  }

  #look(): Promise<HostFacts> {
    const { look, ring } = this.#options;
    this.#looking ??= lookAtHost({ ...look, ringStatus: () => ring.status() }, this.#intent()).finally(() => {
      this.#looking = null;
    });
    return this.#looking;
  }

  /** The question is answered once every member that is there has. */
  #settle(): void {
    const question = this.#question;
    if (question && this.#members.length > 0 && this.#members.every(({ node }) => question.answers.has(node)))
      question.all.resolve();
  }
}

function readMessage(payload: Uint8Array): Message | null {
  try {
    const message: unknown = JSON.parse(new TextDecoder().decode(payload));
    return isMessage.Check(message) ? (message as Message) : null;
  } catch {
    return null;
  }
}

/** In the order of the configuration. */
function hostsOf(answers: Question['answers'], configuration: ClusterConfiguration | null): readonly ExaminedHost[] {
  const order = configuration?.nodes.map(({ id }): number => id) ?? [];
  return [...answers]
    .toSorted(([one], [other]) => order.indexOf(one) - order.indexOf(other))
    .map(([id, { facts, clockMs }]) => {
      const node = configuration?.nodes.find((each) => each.id === id)?.name ?? facts.hostName;
      return { node, facts, clockMs };
    });
}
