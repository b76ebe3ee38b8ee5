/**
 * `completion`: prints the bash completion script, and answers the queries that the script makes when the user presses
 * Tab.
 */

import type { Command } from '../command.ts';
import { showVerbatim } from '../terminal/output.ts';

/**
 * Bash splits words at colons and equals signs, which occur in agent names and settings. The script therefore splits
 * the line itself, and strips from each candidate the prefix that bash will not replace.
 */
const SCRIPT = `_nyxctl() {
  local words
  read -ra words <<<"\${COMP_LINE:0:COMP_POINT}_"
  words[-1]=\${words[-1]%_}
  mapfile -t COMPREPLY < <(nyxctl completion -- "\${words[@]:1}" 2>/dev/null)
  COMPREPLY=("\${COMPREPLY[@]#"\${words[-1]%"$2"}"}")
  [[ \${COMPREPLY[*]} != *= ]] || compopt -o nospace 2>/dev/null
}
complete -o default -F _nyxctl nyxctl`;

export const completion: Command = {
  argumentsUsage: '[-- WORD...]',
  options: {},
  details: [
    'Without arguments, prints the script for bash to source. With a partial command line after --, prints the ' +
      'completions for its last word.',
  ],
  examples: ['source <(nyxctl completion)', 'nyxctl completion > /etc/bash_completion.d/nyxctl'],
  async run(context, words) {
    const lines = words.length === 0 ? [SCRIPT] : await context.completions(words);
    return showVerbatim(context, words.length === 0 ? { script: SCRIPT } : { completions: lines }, lines);
  },
};
