import type { BuiltinAgent, DescribedAgent } from './builtin-agent.ts';
import { filesystemAgent } from './filesystem-agent.ts';
import { ipaddr2Agent } from './ipaddr2-agent.ts';
import { mattermostAgent } from './mattermost-agent.ts';
import { nginxAgent } from './nginx-agent.ts';

/** The built-in agents that have no script, keyed by full agent name. */
export const BUILTIN_AGENTS: ReadonlyMap<string, DescribedAgent> = new Map([['ocf:nyx:Mattermost', mattermostAgent]]);

/**
 * Built-in versions of standard OCF agents, keyed by full agent name. `core/implementation.ts` chooses between the
 * built-in version and the script.
 */
export const BUILTIN_REPLACEMENTS: ReadonlyMap<string, BuiltinAgent> = new Map([
  ['ocf:heartbeat:Filesystem', filesystemAgent],
  ['ocf:heartbeat:IPaddr2', ipaddr2Agent],
  ['ocf:heartbeat:nginx', nginxAgent],
]);
