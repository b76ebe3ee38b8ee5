/** Reloads a resource on the nodes that run it. No node reloads before all have tested their configuration. */
import { placedPrimitive } from '@nyx/config';
import { type ReloadedResources, StandbyCheck } from '@nyx/contract';
import { listed, NyxError, quoted, t } from '@nyx/foundation';
import type { GroupHandle } from '@nyx/membership/client';
import { GroupSurvey } from '@nyx/membership/survey';
import { type Static, Type } from 'typebox';
import { asChecked } from '../core/standby-checks.ts';
import type { StandbyParts } from './standby-checker.ts';

const LIMITS_MS = { test: 30_000, reload: 120_000 };

const Target = Type.Object({ resource: Type.String(), node: Type.String() });
type Target = Static<typeof Target>;
const Question = Type.Object({ step: Type.Enum(['test', 'reload']), targets: Type.Array(Target) });
type Question = Static<typeof Question>;
const Answer = Type.Object({ results: Type.Array(StandbyCheck) });

type Parts = Omit<StandbyParts, 'onProblems'>;

function refuse(message: string, remedy: string): never {
  throw new NyxError('NYX_HOST_RESOURCE_NOT_RELOADED', message, { remedy });
}

async function carryOut({ node, checks, configuration }: Parts, { step, targets }: Question) {
  const results: StandbyCheck[] = [];
  const current = configuration();
  for (const target of targets.filter((each) => each.node === node)) {
    const placed = current && placedPrimitive(current, target.resource);
    if (!placed) continue;
    const resource = asChecked(current, placed, node);
    results.push({ ...target, ...(await (step === 'test' ? checks.testReload(resource) : checks.reload(resource))) });
  }
  return { results };
}

/** Starts answering, and returns the function that reloads a primitive, or the members of a group that can reload. */
export function serveReloads(group: GroupHandle, parts: Parts): (id: string) => Promise<ReloadedResources> {
  const survey = new GroupSurvey(group, {
    command: 'the reloads',
    question: Question,
    answer: Answer,
    respond: (question) => carryOut(parts, question),
    log: parts.log,
  });
  const ask = async (step: Question['step'], targets: Target[]): Promise<StandbyCheck[]> => {
    const results = [...(await survey.ask({ step, targets }, LIMITS_MS[step])).values()].flatMap(
      (each) => each.results,
    );
    const silent = { result: 'failed', reason: t`the node has not answered` } as const;
    return targets.map(
      (target) =>
        results.find((each) => each.resource === target.resource && each.node === target.node) ?? {
          ...target,
          ...silent,
        },
    );
  };
  const targetsOf = (results: readonly StandbyCheck[]): Target[] =>
    results.flatMap(({ resource, node, result }) => (result === 'passed' ? { resource, node } : []));
  return async (id) => {
    const named = parts.status().resources.filter((each) => each.id === id || each.group === id);
    const running = named.flatMap((each) => each.activeOn.map((node) => ({ resource: each.id, node })));
    if (running.length === 0) refuse(t`${id} is not running.`, t`It reads its configuration at its next start.`);
    const tests = await ask('test', running);
    const refused = tests.find(({ result }) => result === 'failed');
    if (refused)
      refuse(
        t`Nothing was reloaded, because the test of ${refused.resource} on ${refused.node} has failed: ${quoted(refused.reason)}`,
        t`Correct that on ${refused.node}, and repeat the command. A restart would fail too.`,
      );
    if (targetsOf(tests).length === 0)
      refuse(
        t`${id} cannot reload. Only nginx, Apache and a systemd unit with ExecReload can.`,
        t`A restart interrupts the service: [[nyxctl restart ${id}]]`,
      );
    const reloads = await ask('reload', targetsOf(tests));
    const failed = reloads.find(({ result }) => result === 'failed');
    const done = targetsOf(reloads).map(({ resource, node }) => t`${resource} on ${node}`);
    if (failed)
      refuse(
        t`The reload of ${failed.resource} on ${failed.node} has failed: ${quoted(failed.reason)}`,
        done.length === 0 ? t`Correct that, and repeat the command.` : t`These were reloaded: ${listed(done)}.`,
      );
    return { reloaded: targetsOf(reloads) };
  };
}
