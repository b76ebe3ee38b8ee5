/** Tests that a change and the messages after it do not repeat work. They count work, and measure no time. */
import { randomUUID } from 'node:crypto';
import { linkNames, readConfiguration, readNewConfiguration, withVersion } from '@nyx/config';
import { applyEntryChange } from '@nyx/config/editing';
import { assert, memoized } from '@nyx/foundation';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Lexer } from 'yaml';
import { servingWeights } from '../../src/dc/fencing/ranking.ts';
import { cachingEnvironment, Readings, readDocument } from '../../src/environment.ts';
import { fileQueries } from '../../src/io/configuration-queries.ts';
import { queryHandlers } from '../../src/query-worker/query-handlers.ts';
import { wholeModel } from '../../src/replicated/model/whole-model.ts';
import { document, settledState } from '../core/two-nodes.ts';

const unseenDocument = (): string => document(`constraints: [{ locate: service, prefer: alpha }]\n# ${randomUUID()}\n`);

/** Returns a function that lists the files that have been parsed since this call. */
function watchParser(): () => readonly string[] {
  const lex = vi.spyOn(Lexer.prototype, 'lex');
  onTestFinished(() => lex.mockRestore());
  return () => lex.mock.calls.map(([text]) => text).filter((text) => text.startsWith('cluster:'));
}

test('nyxctl parses the old and the new file once to add a resource', () => {
  const [before, parsed] = [unseenDocument(), watchParser()];
  const after = applyEntryChange(before, { noun: 'resource', verb: 'add', id: 'added', agent: 'ocf:heartbeat:Dummy' });
  linkNames(after);
  expect(parsed()).toEqual([before, after]);
});

test('the query worker parses a file once for all queries about it', () => {
  const [text, parsed, queries] = [unseenDocument(), watchParser(), queryHandlers({})];
  queries.agentsNamed(text);
  queries.check(text, 'new.yaml', {});
  queries.secretsNamed(text);
  queries.digestOf(text);
  expect(parsed()).toEqual([text]);
});

test('a file is converted once for all checks, and every reader is told of its schema errors', () => {
  const text = unseenDocument();
  const [first, second] = [readConfiguration(text, ''), readNewConfiguration(text, '')];
  assert(first.ok && second.ok, 'the test configuration is valid');
  expect(second.configuration).toBe(first.configuration);
  for (const read of [readConfiguration, readNewConfiguration])
    expect(read(`${text}unknown: 1\n`, '')).toMatchObject({ errors: [{ code: 'NYX_CONFIG_UNKNOWN_KEY' }] });
});

test('a manager reads a valid file once under all its names, and refuses an invalid one by each name', () => {
  const [text, { readDocument: read }] = [unseenDocument(), cachingEnvironment()];
  expect(read(text, 'proposed')).toBe(read(text, 'current'));
  for (const origin of ['one.yaml', 'other.yaml'])
    expect(read('cluster: [\n', origin)).toMatchObject({ refusal: { message: expect.stringContaining(origin) } });
});

test('only a local file that the manager has not read needs the query worker', async () => {
  const [before, after, readings, ask] = [unseenDocument(), unseenDocument(), new Readings(), vi.fn()];
  for (const text of [before, after]) readings.readDocument(text, '');
  const { digestOf, mayFollow } = fileQueries(readings, { ask }, 'alpha', () => []);
  const file = withVersion({ document: after, version: 2 });
  expect(await mayFollow(before, after)).toBe(true);
  expect(readDocument(file, '')).toMatchObject({ digest: await digestOf(file) });
  expect(ask).not.toHaveBeenCalled();
  await digestOf(unseenDocument());
  expect(ask).toHaveBeenCalledOnce();
});

test.each([
  ['the ranking after each message', servingWeights],
  ['the model for each plan', wholeModel],
])('%s does not translate the constraints, parameters or operations again', (_, derive) => {
  const read = new Set<string | symbol>();
  const watched: (value: object) => object = memoized(
    (value) =>
      new Proxy(value, {
        get(target, key) {
          read.add(key);
          const inner: unknown = Reflect.get(target, key);
          return typeof inner === 'object' && inner !== null ? watched(inner) : inner;
        },
      }),
  );
  const reading = readDocument(unseenDocument().replace('nginx" }', 'nginx", parameters: { port: 80 } }'), '');
  assert(reading.ok, 'the test configuration is valid');
  const configuration = watched(structuredClone(reading.configuration)) as typeof reading.configuration;
  const detailsRead = (): readonly string[] => {
    read.clear();
    derive({ state: settledState(), configuration, epochMs: 0, quorate: true });
    return ['score', 'port', 'monitors'].filter((key) => read.has(key));
  };
  expect(detailsRead()).not.toEqual([]);
  expect(detailsRead()).toEqual([]);
});
