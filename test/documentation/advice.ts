/** Finds the `nyxctl` commands in a message, as a reader would copy them. The message can be English or Japanese. */

/** The English words that continue a sentence after a command. Any other word counts as an argument. */
const SENTENCE =
  'again|and|before|does|failed|finds|for|has|if|imports|inspects|instead|is|(?<!maintenance )on|or|printed|resolves|runs|says|that|there|to|with';

/** A word ends before a shell operator, a parenthesis, Japanese text, or the punctuation of a sentence. */
const WORD = String.raw`(?:'[^']*'|(?<=[ =])"[^"]*"|[.,:]+(?=[\w/])|[\w/=@%*+{}[\]-])+`;
const COMMAND = new RegExp(String.raw`\bnyxctl(?: (?!(?:nyxctl|${SENTENCE})(?![\w=-]))${WORD})+`, 'g');

/** Returns the commands in order, without redirections. */
export const commandsIn = (message: string): readonly string[] => message.match(COMMAND) ?? [];
