import { readConfiguration } from '@nyx/config';
import { Redactor } from '@nyx/config/redactor';
import { assumedModel } from '@nyx/crm/planning';
import { type ClusterModel, schedule } from '@nyx/scheduler';
import { expect, test } from 'vitest';
import { parseSavedState, savedState } from './saved-state.ts';

const documentWith = (password: string): string => `cluster: test
nodes: { one: { id: 1, links: [10.0.0.1] } }
fencing: unfenced
resources: { postgres: { agent: "ocf:heartbeat:Dummy", parameters: { password: ${password} } } }`;

function modelWith(password: string): ClusterModel {
  const reading = readConfiguration(documentWith(password), 'test');
  if (!reading.ok) throw new Error(reading.errors[0]?.rendered);
  return assumedModel(reading.configuration, 0);
}

test.each([
  { startedWith: 'postgres', restarts: false },
  { startedWith: 'earlier', restarts: true },
])('has no password or digest, and still restarts only a changed resource (%j)', ({ startedWith, restarts }) => {
  const digests = schedule(modelWith(startedWith)).graph.actions.find(({ kind }) => kind === 'start')?.digests ?? {};
  const start = {
    id: 'start',
    operation: 'start',
    intervalMs: 0,
    callId: 1,
    status: 'done',
    exitCode: 0,
    expectedExitCode: 0,
    digests,
  } as const;
  const redactor = new Redactor();
  redactor.addSecret('postgres');
  const text = savedState(
    {
      model: { ...modelWith('postgres'), history: [{ node: 'one', resource: 'postgres', operations: [start] }] },
      document: documentWith('postgres'),
    },
    redactor,
  );
  expect(text).toContain('"password":"REDACTED"');
  expect(parseSavedState(text).document).toContain('password: REDACTED');
  expect(text).not.toContain(digests.all ?? '');
  const { actions } = schedule(parseSavedState(text).model).graph;
  expect(actions.some(({ kind, resource }) => kind === 'stop' && resource === 'postgres')).toBe(restarts);
});

test('rejects a state without a model', () => {
  expect(() => parseSavedState('{"format":"nyx-state 1"}')).toThrow('incomplete');
});
