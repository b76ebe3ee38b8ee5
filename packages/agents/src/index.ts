export type * from './contract.ts';
export { FENCE_PARAMETERS_BY_EXECUTOR } from './core/fence-protocol.ts';
export { OCF_EXIT } from './core/ocf-exit-code.ts';
export { type RedisConfig, readRedisConfig, redisPaths, renamedCommand } from './database/redis/redis-config.ts';
export {
  type Agents,
  type AgentsOptions,
  createAgentInspection,
  createAgents,
} from './io/create-agents.ts';
export type { HostProcesses, Pipe, ProcessCommand, ProcessEnd, StartProcess } from './io/start-process.ts';
