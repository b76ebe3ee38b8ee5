/** A survey whose answers are encrypted for the node that asks, like the values of the secrets. */
import type { Log } from '@nyx/foundation';
import { generateEnvelopeKeys, openKey, sealKey } from '@nyx/foundation/envelope';
import type { GroupHandle } from '@nyx/membership/client';
import { GroupSurvey } from '@nyx/membership/survey';
import { Type } from 'typebox';

const Question = Type.Object({ publicKey: Type.String(), content: Type.Optional(Type.Unknown()) });
const Answer = Type.Object({ publicKey: Type.String(), sealed: Type.String() });

export interface SealedSurveyOptions<Asked, Answered> {
  /** Names the survey in the log, and separates its keys from those of others. */
  readonly command: string;
  /** The configured nodes. A removed node can still be in the ring, and must neither ask nor answer. */
  readonly nodes: () => readonly { readonly id: number; readonly name: string }[];
  readonly respond: (question: Asked) => Promise<Answered>;
  readonly onMembers?: () => void;
  readonly log: Log;
}

export class SealedSurvey<Asked, Answered> {
  readonly #options: SealedSurveyOptions<Asked, Answered>;
  readonly #survey: GroupSurvey<typeof Question, typeof Answer>;

  constructor(group: GroupHandle, options: SealedSurveyOptions<Asked, Answered>) {
    const { command, nodes, respond } = options;
    this.#options = options;
    this.#survey = new GroupSurvey(group, {
      ...options,
      question: Question,
      answer: Answer,
      async respond({ publicKey, content }, node) {
        const text = JSON.stringify(nodes().some(({ id }) => id === node) ? await respond(content as Asked) : null);
        const keys = generateEnvelopeKeys();
        return { publicKey: keys.publicKey, sealed: sealKey(Buffer.from(text), keys, publicKey, command) };
      },
    });
  }

  get isFirst(): boolean {
    return this.#survey.isFirst;
  }

  /** Returns the answers by node name, in the order of the configuration. A node that does not know this one answers `null`. */
  async ask(content: Asked, limitMs: number): Promise<Map<string, Answered | null>> {
    const { command, nodes } = this.#options;
    const keys = generateEnvelopeKeys();
    const answers = await this.#survey.ask({ publicKey: keys.publicKey, content }, limitMs);
    return new Map(
      nodes().flatMap(({ id, name }): [string, Answered | null][] => {
        const { sealed, publicKey = '' } = answers.get(id) ?? {};
        return sealed ? [[name, JSON.parse(Buffer.from(openKey(sealed, keys, publicKey, command)).toString())]] : [];
      }),
    );
  }
}
