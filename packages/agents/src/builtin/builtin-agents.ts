import type { BuiltinAgent, DescribedAgent } from './builtin-agent.ts';
import { filesystemAgent } from './filesystem-agent.ts';
import { ipaddr2Agent } from './ipaddr2-agent.ts';
import { mattermostAgent } from './mattermost-agent.ts';
import { nginxAgent } from './nginx-agent.ts';

/** The agents that are part of Nyx alone, by their types. */
export const BUILTIN_AGENTS: ReadonlyMap<string, DescribedAgent> = new Map([['Mattermost', mattermostAgent]]);

/** Agents of the field that are built in too, by their whole names. Which one runs, `core/implementation.ts` decides. */
export const BUILTIN_TWINS: ReadonlyMap<string, BuiltinAgent> = new Map([
  ['ocf:heartbeat:Filesystem', filesystemAgent],
  ['ocf:heartbeat:IPaddr2', ipaddr2Agent],
  ['ocf:heartbeat:nginx', nginxAgent],
]);
