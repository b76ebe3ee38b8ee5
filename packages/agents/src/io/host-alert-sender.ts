/** Delivers alerts from this host through HTTP, sendmail or an alert agent. */
import {
  embeddedSecretValues,
  forPrograms,
  inEnglish,
  type Log,
  t,
  translated,
  withoutCommandMarks,
} from '@nyx/foundation';
import { mattermostAlert } from '../builtin/mattermost-alert.ts';
import { isWebhookAddress, postJson } from '../builtin/post-json.ts';
import type { AlertAddress, AlertDelivery, AlertPayload, AlertSender, Delivery } from '../contract.ts';
import { alertEnvironment } from '../core/alert-environment.ts';
import { errorSummaryLine } from '../core/error-summary-line.ts';
import { printableTail } from '../core/printable-text.ts';
import { webhookBody } from '../core/webhook-body.ts';
import { agentBaseEnvironment } from './agent-environment.ts';
import {
  type AgentProcessContext,
  type AgentProcessOutcome,
  type AgentProcessRequest,
  startAgentProcess,
} from './agent-process.ts';

/** The standard path at which every mail server installs its sendmail-compatible program. */
const SENDMAIL = '/usr/sbin/sendmail';
const ERROR_CHARACTERS_MAX = 1000;

/** The exit codes of shells and `env` for a program that is not executable (126) or not found (127). */
const NOT_RUN: readonly number[] = [126, 127];

type AlertAgent = Extract<AlertAddress, { to: 'ocf' }>;

export class HostAlertSender implements AlertSender {
  readonly #surroundings: AgentProcessContext;
  readonly #log: Log;
  readonly #mailProgram: string;

  constructor(surroundings: AgentProcessContext, log: Log, mailProgram = SENDMAIL) {
    this.#surroundings = surroundings;
    this.#log = log;
    this.#mailProgram = mailProgram;
  }

  async send({ address, payload: stored, localize = inEnglish, timeoutMs }: AlertDelivery): Promise<Delivery> {
    const text = localize(() => translated(stored.text));
    const payload = { ...forPrograms(stored), text: withoutCommandMarks(text) };
    switch (address.to) {
      case 'mattermost':
        return postJson(
          address,
          localize(() => mattermostAlert({ ...payload, text })),
          timeoutMs,
        );
      case 'webhook':
        return postJson(address, webhookBody(payload), timeoutMs);
      case 'mail': {
        // Most clusters send no mail, and should not keep its library in memory.
        const { alertMail } = await import('../core/alert-mail.ts');
        return this.#mail(
          address.recipients,
          localize(() => alertMail(payload, address.recipients)),
          timeoutMs,
        );
      }
      case 'ocf':
        return this.#runAlertAgent(address, payload, timeoutMs);
    }
  }

  async #mail(recipients: readonly string[], input: string, timeoutMs: number): Promise<Delivery> {
    const args = ['-i', '--', ...recipients];
    const environment = agentBaseEnvironment({});
    const outcome = await this.#run({ file: this.#mailProgram, args, environment, input, timeoutMs });
    if (typeof outcome === 'string') return { delivered: false, reason: outcome };
    const { end, stderr } = outcome;
    if (end.kind === 'exited' && end.exitCode === 0) return { delivered: true };
    return {
      delivered: false,
      reason: failure(this.#mailProgram, outcome, errorSummaryLine(printableTail(stderr, ERROR_CHARACTERS_MAX))),
    };
  }

  /**
   * Runs an alert agent. The alert counts as delivered once the agent exits, even with an error code, because agents
   * that skip an event exit with arbitrary codes.
   */
  async #runAlertAgent(
    { program, recipient, parameters, user }: AlertAgent,
    payload: AlertPayload,
    timeoutMs: number,
  ): Promise<Delivery> {
    if (user !== null && !(await this.#succeeds('id', ['-u', '--', user], timeoutMs))) {
      return { delivered: false, reason: t`this host has no user ${user}` };
    }
    const home = user === null ? {} : { HOME: '/' };
    const environment = {
      ...agentBaseEnvironment({ ...home, ...parameters }),
      ...alertEnvironment(payload, Date.parse(payload.at), recipient),
    };
    const outcome = await this.#run({ file: program, args: [], environment, timeoutMs }, user);
    if (typeof outcome === 'string') return { delivered: false, reason: outcome };
    const { end, stderr } = outcome;
    const values = Object.values(parameters);
    // A recipient that is a URL may be a webhook.
    const secrets = [
      ...values,
      ...[...values, recipient].flatMap(embeddedSecretValues),
      ...(isWebhookAddress(recipient) ? [recipient] : []),
    ];
    const errorLine = errorSummaryLine(printableTail(stderr, ERROR_CHARACTERS_MAX, secrets));
    if (end.kind !== 'exited' || NOT_RUN.includes(end.exitCode))
      return { delivered: false, reason: failure(program, outcome, errorLine) };
    if (end.exitCode !== 0) {
      this.#log.log('info', 'an alert agent exited with an error', {
        program,
        exitCode: end.exitCode,
        event: payload.seq,
        said: errorLine,
      });
    }
    return { delivered: true };
  }

  async #succeeds(file: string, args: readonly string[], timeoutMs: number): Promise<boolean> {
    const request = { file, args, environment: agentBaseEnvironment({}), timeoutMs };
    const { end } = await (await startAgentProcess(request, this.#surroundings)).outcome;
    return end.kind === 'exited' && end.exitCode === 0;
  }

  /** Returns the program's outcome, or a message that says why it cannot be run. */
  async #run(request: AgentProcessRequest, user: string | null = null): Promise<AgentProcessOutcome | string> {
    const { file, args, timeoutMs } = request;
    // Run `test -x` to check that the program exists, because a child process can be killed. With a direct file system
    // call, each retry on a hung file system would block another thread.
    if (!(await this.#succeeds('test', ['-x', file], timeoutMs))) {
      return t`${file} is missing or not executable on this host`;
    }
    // Only a program that is given by its path loses the manager's protection from the OOM killer.
    const asUser =
      user === null ? {} : { file: '/usr/bin/env', args: ['runuser', '-u', user, '--', 'env', file, ...args] };
    const process = await startAgentProcess({ ...request, ...asUser }, this.#surroundings);
    return process.outcome;
  }
}

function failure(program: string, { end }: AgentProcessOutcome, errorLine: string): string {
  const how =
    end.kind === 'exited'
      ? t`${program} exited with code ${end.exitCode}`
      : end.kind === 'not-started'
        ? t`${program} could not be started: ${end.reason}`
        : end.kind === 'timed-out'
          ? t`${program} did not finish in time`
          : t`${program} was killed by a signal`;
  return errorLine === '' ? how : t`${how}: ${errorLine}`;
}
