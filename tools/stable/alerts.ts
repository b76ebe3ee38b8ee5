/** Reads the interfaces of alerts, by passing sample events to the functions that the sender uses. */
import type { AlertPayload } from '../../packages/agents/src/contract.ts';
import { alertEnvironment } from '../../packages/agents/src/core/alert-environment.ts';
import { webhookBody } from '../../packages/agents/src/core/webhook-body.ts';

const SPARSE: AlertPayload = {
  cluster: 'nyx',
  kind: 'problem',
  seq: 1,
  at: '2030-01-31T18:00:01.250Z',
  text: 'An event.',
  node: null,
  nodeId: null,
  resource: null,
  data: {},
};
const FULL: Required<AlertPayload> = {
  ...SPARSE,
  node: 'alpha',
  nodeId: 1,
  resource: 'web',
  consoleUrl: 'https://beta/',
};

/** Returns the bodies for an event with all details and for one with none, as the recipient parses them. */
export const webhookBodies = (): readonly Record<string, unknown>[] =>
  JSON.parse(JSON.stringify([FULL, SPARSE].map(webhookBody)));

/** Returns the names of an alert agent's variables, by the value of `CRM_alert_kind`. */
export const alertVariables = (): Record<string, readonly string[]> =>
  Object.fromEntries(
    ['node-lost', 'fencing-succeeded', 'operation-failed'].map((kind) => {
      const environment = alertEnvironment({ ...FULL, kind }, Date.parse(FULL.at), 'ops');
      return [environment.CRM_alert_kind, Object.keys(environment)];
    }),
  );
