export type * from './contract.ts';
export { OUTPUT_TAIL_MAX } from './contract.ts';
export type {
  AdvertisedAction,
  AdvertisedRole,
  AgentMetadata,
  ParameterDescription,
  ParameterType,
} from './core/agent-metadata.ts';
export { FENCE_PARAMETERS_BY_EXECUTOR } from './core/fence-protocol.ts';
export { describeOcfExit, OCF_EXIT } from './core/ocf-exit-code.ts';
export {
  type AgentInspection,
  type AgentSearchOptions,
  type Agents,
  type AgentsOptions,
  createAgentInspection,
  createAgents,
} from './io/create-agents.ts';
export type { HostProcesses, Pipe, ProcessCommand, ProcessEnd, StartProcess } from './io/start-process.ts';
