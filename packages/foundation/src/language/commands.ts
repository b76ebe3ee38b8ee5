/** Noncharacters, like the marks of a message. */
const [COMMAND, HOSTS_END, CODE, CLOSE] = ['\ufdd3', '\ufdd4', '\ufdd5', '\ufdd6'];
/** Begins each step of a procedure but the first. See `inSteps`. */
export const STEP = '\ufdd7';
/** Begins each paragraph but the first. See `inParagraphs`. */
export const PARAGRAPH = '\ufdd8';
const MARKS = /\ufdd3[^\ufdd3-\ufdd6"]*\ufdd4|[\ufdd3-\ufdd8]/g;
const INSIDE = '[^\ufdd3-\ufdd6]*';
const SPAN = new RegExp(
  `${COMMAND}(?:(${INSIDE})${HOSTS_END})?(${INSIDE})${CLOSE}|${CODE}\`(${INSIDE})\`${CLOSE}`,
  'g',
);

/** `\0` stands for a value. A command may contain brackets, as in `targets=[a]`. */
const NOTATION = /\[\[(?:([*?\0]|\{\d+\})# )?(.*?)\]\](?!\])|`[^`]*`/gs;

/** Replaces the notation of a template with marks. */
export const withCommandMarks = (template: string): string =>
  template.replace(NOTATION, (match, hosts?: string, command?: string) =>
    command === undefined ? CODE + match + CLOSE : COMMAND + (hosts ? hosts + HOSTS_END : '') + command + CLOSE,
  );

/** Returns the plain text. Also works on JSON. */
export const withoutCommandMarks = (text: string): string => text.replace(MARKS, '');

export type TextSpan =
  | { readonly kind: 'prose' | 'code'; readonly text: string; readonly marked: string }
  /** `hosts` is `*`, `?`, names with commas between them, or `null` if the template does not say. */
  | { readonly kind: 'command'; readonly text: string; readonly marked: string; readonly hosts: string | null };

/**
 * Divides a rendered message at its marks. `marked` is the span as it was in the message. A command that was truncated has
 * no closing mark, and is prose.
 */
export function spansOf(message: string): readonly TextSpan[] {
  const spans: TextSpan[] = [];
  let end = 0;
  const addProse = (marked: string): void => {
    if (marked !== '') spans.push({ kind: 'prose', text: withoutCommandMarks(marked), marked });
  };
  for (const { 0: marked, 1: hosts = null, 2: command, 3: code = '', index } of message.matchAll(SPAN)) {
    addProse(message.slice(end, index));
    spans.push(
      command === undefined ? { kind: 'code', text: code, marked } : { kind: 'command', text: command, marked, hosts },
    );
    end = index + marked.length;
  }
  addProse(message.slice(end));
  return spans;
}

export const paragraphsOf = (message: string): readonly string[] => message.split(PARAGRAPH);

/** Returns the steps of a rendered message. One that is no procedure has a single step. */
export const stepsOf = (message: string): readonly string[] => message.split(STEP).map((step) => step.trim());

export interface Instruction {
  /** May be empty, and may contain marked code. */
  readonly text: string;
  readonly command: Extract<TextSpan, { kind: 'command' }> | null;
}

/** Divides a rendered message after each command to run, and drops the period that ends the command's sentence. */
export function instructionsOf(message: string): readonly Instruction[] {
  const instructions: Instruction[] = [];
  let text = '';
  const add = (command: Instruction['command']): void => {
    const own = text.replace(/^[.。]/, '').trim();
    if (own !== '' || command) instructions.push({ text: own, command });
    text = '';
  };
  for (const span of spansOf(message)) {
    if (span.kind === 'command') add(span);
    else text += span.marked;
  }
  add(null);
  return instructions;
}
