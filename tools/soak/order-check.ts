/**
 * Checks the ring's delivery guarantees: all clients see one total order, each message arrives once and in its sender's
 * order, and clients that move together from one group configuration to the next receive the same messages in between.
 */

/** The number of messages per session that are kept for comparison. Older messages are not checked. */
const REMEMBERED_MAX = 20_000;

interface Session {
  readonly name: string;
  /** The position of each message in this session's delivery order. */
  readonly numbers: Map<string, number>;
  /**
   * Used to compare delivery orders. For each other client session, the highest position in that session's order of any
   * message that both sessions have delivered.
   */
  readonly highestThere: Map<Session, number>;
  readonly lastOfSender: Map<string, number>;
  count: number;
  configuration: string | null;
  /** The messages delivered since the last configuration change. */
  segment: string[];
}

/** Consumes the clients' output and collects violations of the delivery guarantees. */
export class OrderCheck {
  readonly violations: string[] = [];
  messages = 0;
  configurations = 0;
  /** The number of comparisons of two clients' messages between the same two configurations. */
  comparisons = 0;
  readonly #sessions = new Map<string, Session>();
  /**
   * For each pair of consecutive configurations, the first session that saw the pair and the messages it received in
   * between.
   */
  readonly #segments = new Map<string, { readonly session: string; readonly text: string }>();

  /** Records that a client joined the group in a new session. */
  begin(name: string): void {
    this.#sessions.set(name, {
      name,
      numbers: new Map(),
      highestThere: new Map(),
      lastOfSender: new Map(),
      count: 0,
      configuration: null,
      segment: [],
    });
  }

  /** Records that the session received a group configuration. */
  configured(name: string, configuration: string): void {
    const session = this.#sessions.get(name);
    if (!session) return;
    this.configurations++;
    if (session.configuration !== null) this.#compare(session, `${session.configuration} -> ${configuration}`);
    session.configuration = configuration;
    session.segment = [];
  }

  /** Records that the session received a message, given as `sender:number`. */
  delivered(name: string, message: string): void {
    const session = this.#sessions.get(name);
    if (!session) return;
    this.messages++;
    session.segment.push(message);
    const [sender = '', digits] = message.split(':');
    const number = Number(digits);
    if (number <= (session.lastOfSender.get(sender) ?? 0))
      this.violations.push(`${name} received ${message} after number ${session.lastOfSender.get(sender)}`);
    session.lastOfSender.set(sender, number);
    for (const other of this.#sessions.values()) if (other !== session) this.#order(session, other, message);
    session.numbers.set(message, session.count++);
    if (session.numbers.size > REMEMBERED_MAX) {
      const [oldest] = session.numbers.keys();
      if (oldest !== undefined) session.numbers.delete(oldest);
    }
  }

  /** Returns the number of messages that the session has received. */
  countOf(name: string): number {
    return this.#sessions.get(name)?.count ?? 0;
  }

  #order(session: Session, other: Session, message: string): void {
    const there = other.numbers.get(message);
    if (there === undefined) return;
    const highest = session.highestThere.get(other) ?? -1;
    if (there < highest)
      this.violations.push(
        `${session.name} and ${other.name} received ${message} and an earlier message in opposite orders`,
      );
    session.highestThere.set(other, Math.max(there, highest));
  }

  #compare(session: Session, key: string): void {
    const text = session.segment.join(' ');
    const known = this.#segments.get(key);
    if (known === undefined) {
      this.#segments.set(key, { session: session.name, text });
      return;
    }
    this.comparisons++;
    if (known.text === text) return;
    this.violations.push(`${session.name} and ${known.session} received different messages in ${key}`);
  }
}
