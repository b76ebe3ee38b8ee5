/** Builds the JSON body that a webhook receives. */
import type { AlertPayload } from '../contract.ts';

/** The keys are a stable interface. They are listed, so that a change to {@link AlertPayload} does not reach a recipient. */
export const webhookBody = (payload: AlertPayload) => ({
  cluster: payload.cluster,
  kind: payload.kind,
  seq: payload.seq,
  at: payload.at,
  text: payload.text,
  node: payload.node,
  nodeId: payload.nodeId,
  resource: payload.resource,
  consoleUrl: payload.consoleUrl ?? null,
  data: payload.data,
});
