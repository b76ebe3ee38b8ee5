/** Asks all members of a process group a question and collects their answers, outside the replicated state. */
import { randomUUID } from 'node:crypto';
import { type Log, within } from '@nyx/foundation';
import { type Static, type TObject, Type } from 'typebox';
import { Check } from 'typebox/value';
import type { GroupHandle } from '../client/ring-client.ts';
import type { GroupMember } from '../contract.ts';

/** The fields that each JSON message has besides its content. A member that does not know the format does not reply. */
const Envelope = Type.Object({ format: Type.Literal(1), type: Type.Enum(['look', 'seen']), question: Type.String() });
type Envelope = Static<typeof Envelope>;

interface SurveyOptions<Question extends TObject, Answer extends TObject> {
  /** The command that the survey serves, for the log. */
  readonly command: string;
  readonly question: Question;
  readonly answer: Answer;
  /** Returns this node's answer. It is called as soon as the question of `node` is delivered. */
  readonly respond: (question: Static<Question>, node: number) => Promise<Static<Answer>>;
  /** Called at first, and after each change of the members. */
  readonly onMembers?: () => void;
  readonly log: Log;
}

export class GroupSurvey<Question extends TObject, Answer extends TObject> {
  /** The ID of this node. */
  readonly node: number;
  readonly #group: GroupHandle;
  readonly #options: SurveyOptions<Question, Answer>;
  readonly #pending = new Map<string, { readonly answers: Map<number, Static<Answer>>; finish(): void }>();
  #members: readonly GroupMember[] = [];

  /** Starts answering questions, until the ring connection closes. */
  constructor(group: GroupHandle, options: SurveyOptions<Question, Answer>) {
    this.node = group.self.node;
    this.#group = group;
    this.#options = options;
    void this.#follow();
  }

  /** Whether this node has the lowest ID of the members. */
  get isFirst(): boolean {
    return this.#members.length > 0 && this.#members.every(({ node }) => node >= this.node);
  }

  /** Resolves to the answers by node ID, when all members have answered or after `limitMs`. Never rejects. */
  async ask(question: Static<Question>, limitMs: number): Promise<Map<number, Static<Answer>>> {
    const id = randomUUID();
    const answers = new Map<number, Static<Answer>>();
    const all = Promise.withResolvers<void>();
    this.#pending.set(id, { answers, finish: all.resolve });
    await within(Promise.all([this.#send('look', id, question), all.promise]), limitMs);
    this.#pending.delete(id);
    return answers;
  }

  async #send(type: Envelope['type'], question: string, content: unknown): Promise<void> {
    await this.#group.multicast(Buffer.from(JSON.stringify({ ...(content as object), format: 1, type, question })));
  }

  async #follow(): Promise<void> {
    const { command, log } = this.#options;
    try {
      for await (const event of this.#group.events) {
        if (event.type === 'message') {
          if (!this.#take(event.sender.node, event.payload))
            log.log('warn', `cannot parse a message of ${command}; the sender may run a different Nyx version`, {
              node: event.sender.node,
            });
        } else if (event.kind === 'regular') {
          this.#members = event.members;
          this.#options.onMembers?.();
        }
        for (const { answers, finish } of this.#pending.values()) {
          if (this.#members.length > 0 && this.#members.every(({ node }) => answers.has(node))) finish();
        }
      }
    } catch (error) {
      log.log('debug', `this node stopped answering ${command} requests from the cluster`, { reason: String(error) });
    }
    for (const { finish } of this.#pending.values()) finish();
  }

  /** Returns false if the message is invalid. */
  #take(node: number, payload: Uint8Array): boolean {
    const message = readMessage(payload);
    if (message === null) return false;
    const { format: _format, type, question: id, ...content } = message;
    const pending = this.#pending.get(id);
    if (type === 'look') {
      if (!Check(this.#options.question, content)) return false;
      void this.#answer(id, content, node);
    } else if (pending) {
      if (!Check(this.#options.answer, content)) return false;
      pending.answers.set(node, content);
    }
    return true;
  }

  async #answer(id: string, question: Static<Question>, node: number): Promise<void> {
    const { command, respond, log } = this.#options;
    try {
      await this.#send('seen', id, await respond(question, node));
    } catch (error) {
      log.log('warn', `could not send this host's ${command} results to the other nodes`, { reason: String(error) });
    }
  }
}

function readMessage(payload: Uint8Array): Envelope | null {
  try {
    const message: unknown = JSON.parse(new TextDecoder().decode(payload));
    return Check(Envelope, message) ? message : null;
  } catch {
    return null;
  }
}
