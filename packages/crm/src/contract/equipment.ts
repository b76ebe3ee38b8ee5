/** What the cluster works with: the agents of a host, fence devices and receivers of alerts, and how people try them before they are needed. */
import { type Static, Type } from 'typebox';

export const InstalledAgents = Type.Object(
  { resourceAgents: Type.Array(Type.String()), fenceAgents: Type.Array(Type.String()) },
  { $id: 'InstalledAgents', additionalProperties: false },
);
export type InstalledAgents = Static<typeof InstalledAgents>;

export const AgentManual = Type.Object(
  {
    agent: Type.String(),
    description: Type.String(),
    parameters: Type.Array(
      Type.Object({
        name: Type.String(),
        description: Type.String(),
        required: Type.Boolean(),
        defaultValue: Type.Union([Type.String(), Type.Null()]),
        values: Type.Array(Type.String(), { description: 'All that it may be; empty where the agent has no list.' }),
      }),
      { description: 'Without those that the agent advises against, and those that Nyx gives by itself.' },
    ),
  },
  { $id: 'AgentManual', additionalProperties: false },
);
export type AgentManual = Static<typeof AgentManual>;

export const AlertRecipientSummary = Type.Object(
  {
    id: Type.String(),
    to: Type.String({ description: '`mattermost`, `webhook`, `mail` or `ocf`.' }),
    events: Type.Array(Type.String()),
  },
  { $id: 'AlertRecipientSummary', additionalProperties: false },
);
export type AlertRecipientSummary = Static<typeof AlertRecipientSummary>;

export const TestReport = Type.Object(
  {
    works: Type.Boolean({ description: 'Every attempt has succeeded.' }),
    attempts: Type.Array(Type.Object({ works: Type.Boolean(), message: Type.String() }), { minItems: 1 }),
  },
  { $id: 'TestReport', additionalProperties: false },
);
export type TestReport = Static<typeof TestReport>;

export interface Equipment {
  agents(): Promise<InstalledAgents>;
  /** What an agent of this host says of itself. Rejects with `NYX_AGENT_NOT_INSTALLED`, or with why its metadata cannot be read. */
  manualOf(agent: string): Promise<AgentManual>;
  /**
   * Has every member ask the device for the power of the other nodes that it is for. Switches nothing, and takes half a minute at most. Rejects
   * with `NYX_CLUSTER_UNKNOWN_DEVICE`.
   */
  testDevice(device: string): Promise<TestReport>;
  receivers(): AlertRecipientSummary[];
  /** Sends one message from this node that says that it is a test, and who asked for it. Rejects with `NYX_CLUSTER_UNKNOWN_ALERT`. */
  testAlert(alert: string, by: string): Promise<TestReport>;
}

/** What a test has shown of a fence device. Targets that nobody could ask about are in neither list. */
export interface DeviceTest {
  readonly device: string;
  /** The targets of which some node got no answer, or a false one. */
  readonly failedFor: string[];
  /** The targets of which every node got an answer, and none that they are off. */
  readonly onFor: string[];
  /** Of the first failure; empty where there was none. */
  readonly reason: string;
}
