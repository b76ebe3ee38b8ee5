/**
 * The agent `ocf:nyx:Mattermost`, which posts to a Mattermost channel when a service has started on a node.
 *
 * It is meant to be the last member of a group. The resource is running while a marker file exists in the state
 * directory, which a reboot clears. If the message cannot be delivered, the start still succeeds and reports this in
 * its exit reason, unless the parameter `undelivered` is `fail`.
 *
 * The retries of a service post only once on each node, because each attempt would read as good news.
 */

import { rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { t } from '@nyx/foundation';
import { ensureOwnDirectory, replaceFile } from '@nyx/foundation/files';
import type { AgentMetadata, ParameterDescription } from '../core/agent-metadata.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { advertisedAction } from '../core/service-metadata.ts';
import type { BuiltinAnswer, BuiltinCall, DescribedAgent } from './builtin-agent.ts';
import type { MattermostPost } from './mattermost-alert.ts';
import { isWebhookAddress, postJson } from './post-json.ts';

const DEFAULT_MESSAGE = 'The service is now on {node}.';
const DELIVERY_MAX_MS = 5000;
/** The part of the action's timeout that is reserved for writing the marker file after a slow delivery. */
const RESERVE_MS = 500;

const SUCCESS: BuiltinAnswer = { exitCode: OCF_EXIT.success, exitReason: '' };

function parameter(
  name: string,
  shortDescription: string,
  rest: Partial<ParameterDescription> = {},
): ParameterDescription {
  return {
    name,
    shortDescription,
    required: false,
    deprecated: false,
    replacedBy: null,
    type: 'string',
    options: [],
    defaultValue: null,
    ...rest,
  };
}

const METADATA: AgentMetadata = {
  name: 'Mattermost',
  version: '1.0',
  shortDescription: 'Posts to a Mattermost channel when a service starts on a node',
  parameters: [
    parameter('webhook', 'URL of the incoming webhook (a secret)', { required: true }),
    parameter('message', 'text to post; {node} and {resource} are substituted', { defaultValue: DEFAULT_MESSAGE }),
    parameter('channel', 'channel to post to, instead of the default of the webhook'),
    parameter('username', 'user name to post as', { defaultValue: 'Nyx' }),
    parameter('undelivered', 'whether the start operation fails if the message cannot be delivered', {
      type: 'select',
      options: ['ignore', 'fail'],
      defaultValue: 'ignore',
    }),
  ],
  actions: [
    advertisedAction('start', 20_000),
    advertisedAction('stop', 10_000),
    advertisedAction('monitor', 10_000, 60_000),
    advertisedAction('validate-all', 10_000),
    advertisedAction('meta-data', 5000),
  ],
};

const markerPath = (call: BuiltinCall): string => join(call.stateDirectory, `mattermost-${call.resource}`);

/** This file exists if the last message was that of a retry, and was delivered. It outlasts a stop. */
const receiptPath = (call: BuiltinCall): string => join(call.stateDirectory, `mattermost.delivered-${call.resource}`);

async function exists(path: string): Promise<boolean> {
  try {
    await stat(path);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false;
    throw error;
  }
}

function validate({ parameters }: BuiltinCall): BuiltinAnswer {
  const refuse = (exitReason: string): BuiltinAnswer => ({ exitCode: OCF_EXIT.notConfigured, exitReason });
  if (parameters.webhook === undefined) return refuse('the parameter webhook is required');
  if (!isWebhookAddress(parameters.webhook)) return refuse('the parameter webhook must be an http or https URL');
  const { undelivered = 'ignore' } = parameters;
  if (undelivered !== 'ignore' && undelivered !== 'fail')
    return refuse('the parameter "undelivered" must be "ignore" or "fail"');
  return SUCCESS;
}

function startPost({ parameters, nodeName, resource }: BuiltinCall): MattermostPost {
  const { message = DEFAULT_MESSAGE, username = 'Nyx', channel } = parameters;
  const text = message.replaceAll('{node}', nodeName).replaceAll('{resource}', resource);
  return { text, username, ...(channel === undefined ? {} : { channel }) };
}

/** Returns why the message was not delivered, or an empty text if it was. */
async function post(call: BuiltinCall): Promise<string> {
  await rm(receiptPath(call), { force: true });
  const timeoutMs = Math.max(1, Math.min(DELIVERY_MAX_MS, call.timeoutMs - RESERVE_MS));
  const delivery = await postJson({ webhook: call.parameters.webhook ?? '' }, startPost(call), timeoutMs, call.signal);
  call.signal.throwIfAborted();
  if (!delivery.delivered) return `the message was not delivered: ${delivery.reason}`;
  if (call.isRetry) await replaceFile(receiptPath(call), '', { isDurable: false });
  return '';
}

async function start(call: BuiltinCall): Promise<BuiltinAnswer> {
  const flaw = validate(call);
  if (flaw.exitCode !== OCF_EXIT.success) return flaw;
  if (await exists(markerPath(call))) return SUCCESS;
  await ensureOwnDirectory(call.stateDirectory);
  const isRepeated = call.isRetry && (await exists(receiptPath(call)));
  const exitReason = isRepeated ? '' : await post(call);
  if (exitReason !== '' && call.parameters.undelivered === 'fail')
    return { exitCode: OCF_EXIT.genericError, exitReason };
  await replaceFile(markerPath(call), `${exitReason}\n`, { isDurable: false });
  return { exitCode: OCF_EXIT.success, exitReason };
}

export const mattermostAgent: DescribedAgent = {
  metadata: METADATA,
  async run(call) {
    switch (call.action) {
      case 'start':
        return start(call);
      case 'stop':
        await rm(markerPath(call), { force: true });
        return SUCCESS;
      case 'monitor':
        return (await exists(markerPath(call))) ? SUCCESS : { exitCode: OCF_EXIT.notRunning, exitReason: '' };
      case 'validate-all':
        return validate(call);
      case 'meta-data':
        return SUCCESS;
      default:
        return {
          exitCode: OCF_EXIT.unimplemented,
          exitReason: t`${'ocf:nyx:Mattermost'} has no action ${JSON.stringify(call.action)}`,
        };
    }
  },
};
