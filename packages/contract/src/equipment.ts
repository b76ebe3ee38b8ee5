/** Types for listing a host's agents and the alert recipients, and for testing fence devices and alerts. */
import { type Static, Type } from 'typebox';
import type { Secrets } from './secrets.ts';

export const InstalledAgents = Type.Object(
  { resourceAgents: Type.Array(Type.String()), fenceAgents: Type.Array(Type.String()) },
  { $id: 'InstalledAgents', additionalProperties: false },
);
export type InstalledAgents = Static<typeof InstalledAgents>;

const Recommended = Type.String({ description: 'The duration that the agent recommends; empty if there is none.' });

export const AgentManual = Type.Object(
  {
    agent: Type.String(),
    description: Type.String(),
    parameters: Type.Array(
      Type.Object({
        name: Type.String(),
        description: Type.String(),
        longDescription: Type.String(),
        type: Type.Enum(['string', 'integer', 'boolean', 'select', 'duration']),
        secret: Type.Boolean({ description: 'True if the name suggests a password or another secret.' }),
        required: Type.Boolean(),
        defaultValue: Type.Union([Type.String(), Type.Null()]),
        values: Type.Array(Type.String(), {
          description: "The parameter's allowed values; empty if the agent does not list them.",
        }),
      }),
      { description: "The agent's parameters, except deprecated ones and those that Nyx sets itself." },
    ),
    actions: Type.Array(Type.Object({ name: Type.String(), timeout: Recommended, interval: Recommended })),
  },
  { $id: 'AgentManual', additionalProperties: false },
);
export type AgentManual = Static<typeof AgentManual>;

export const AlertRecipientSummary = Type.Object(
  {
    id: Type.String(),
    to: Type.String({ description: 'The type of alert recipient: `mattermost`, `webhook`, `mail` or `ocf`.' }),
    events: Type.Array(Type.String()),
  },
  { $id: 'AlertRecipientSummary', additionalProperties: false },
);
export type AlertRecipientSummary = Static<typeof AlertRecipientSummary>;

export const TestReport = Type.Object(
  {
    works: Type.Boolean({ description: 'True if every attempt made by the test succeeded.' }),
    attempts: Type.Array(Type.Object({ works: Type.Boolean(), message: Type.String() }), { minItems: 1 }),
  },
  { $id: 'TestReport', additionalProperties: false },
);
export type TestReport = Static<typeof TestReport>;

export interface Equipment {
  readonly secrets: Secrets;
  agents(): Promise<InstalledAgents>;
  /**
   * Returns the description and parameters of an agent on this host. Rejects with `NYX_AGENT_NOT_INSTALLED`, or with
   * the error from reading its metadata.
   */
  manualOf(agent: string): Promise<AgentManual>;
  /**
   * Makes every member query the device for the power status of its targets, other than that member itself. Powers
   * nothing off, and takes at most 30 seconds. Rejects with `NYX_CLUSTER_UNKNOWN_DEVICE`.
   */
  testDevice(device: string): Promise<TestReport>;
  receivers(): AlertRecipientSummary[];
  /** Sends one test message from this node, naming `by` as the requester. Rejects with `NYX_CLUSTER_UNKNOWN_ALERT`. */
  testAlert(alert: string, by: string): Promise<TestReport>;
}

/** The result of testing a fence device. A target that no node was able to test is in neither list. */
export interface DeviceTest {
  readonly device: string;
  /** The fencing targets for which at least one node got no power status from the device, or a wrong one. */
  readonly failedFor: string[];
  /**
   * The fencing targets that passed the test: every testing node got a status from the device, and no status said that
   * the target is off.
   */
  readonly onFor: string[];
  /** The reason for the first failure; empty if there was no failure. */
  readonly reason: string;
}
