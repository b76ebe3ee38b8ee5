/** Routes under `registry`. They forward each request to the ring process, which validates keys and values. */

import type { RegistryType, RegistryWatch } from '@nyx/contract';
import type { FastifyReply } from 'fastify';
import { Type } from 'typebox';
import { Changed, Listing } from '../http/schemas.ts';
import { limitPerCaller } from '../server/caller-limit.ts';
import { acceptsEventStream, eventText, streamEvents } from '../server/event-stream.ts';
import type { RouteOptions, RoutePlugin } from '../server/route-options.ts';

/** The limit for one caller's reads, and for its watches. All callers share one connection to the ring. */
const OPEN_MAX = 16;

const closed = { additionalProperties: false } as const;
const TYPES = [
  'i8',
  'u8',
  'i16',
  'u16',
  'i32',
  'u32',
  'i64',
  'u64',
  'flt',
  'dbl',
  'str',
  'bin',
  'bool',
] as const satisfies RegistryType[];

const typedValue = {
  type: Type.Enum(TYPES),
  value: Type.Union([Type.String(), Type.Number(), Type.Boolean()], {
    description: 'Values of `i64` and `u64` are decimal strings, and values of `bin` are base64.',
  }),
};

export const RegistryEntrySchema = Type.Object(
  { key: Type.String(), ...typedValue },
  { $id: 'RegistryEntry', ...closed },
);

const KEY_PATH = '/registry/:key';
const ofKey = {
  tags: ['registry'],
  params: Type.Object({ key: Type.String({ description: 'The key. Write `/` as `%2F`.' }) }),
  response: { 200: Type.Ref('RegistryEntry') },
};

/**
 * Fetches an update only when the client has read the previous ones, so the ring counts what a slow client misses.
 * Resolves when the stream is closed.
 */
async function streamUpdates(
  reply: FastifyReply,
  streams: RouteOptions['streams'],
  watch: RegistryWatch,
): Promise<void> {
  // A client that disconnected while the watch was being registered causes no further `close` event.
  if (reply.raw.destroyed) {
    watch.close();
    return;
  }
  const updates = watch[Symbol.asyncIterator]();
  const ready: string[] = [];
  let isFetching = false;
  let wake = (): void => {};
  const fetchUpdate = async (): Promise<void> => {
    isFetching = true;
    const result = await updates.next().catch(() => null);
    if (result === null || result.done) return void reply.raw.end();
    isFetching = false;
    ready.push(eventText({ data: result.value }));
    wake();
  };
  const next = (): string | null => {
    if (ready.length === 0 && !isFetching) void fetchUpdate();
    return ready.shift() ?? null;
  };
  streamEvents(reply, streams, next, (onReady) => {
    wake = onReady;
    return watch.close;
  });
  await new Promise((resolve) => reply.raw.once('close', resolve));
}

export const registryReadRoutes: RoutePlugin = async (app, { registry, streams }) => {
  const limitReads = limitPerCaller(OPEN_MAX, `This caller already has ${OPEN_MAX} registry queries in progress.`);
  const limitWatches = limitPerCaller(OPEN_MAX, `This caller already has ${OPEN_MAX} registry watches.`);
  // Concurrent lists would fetch their pages in turns and end together. Encoding all their responses at once
  // blocks the manager.
  let lastList: Promise<unknown> = Promise.resolve();
  const listInTurn = (prefix: string | undefined) => {
    const entries = lastList.then(async () => [...(await (await registry()).list(prefix))]);
    lastList = Promise.allSettled([entries]).then(() => null);
    return entries;
  };

  app.get(
    '/registry',
    {
      schema: {
        operationId: 'listRegistry',
        summary: "List or watch the keys of this node's registry",
        description:
          'With `Accept: text/event-stream`, streams the changes from now on. Each event is `{missed, changes}`. A change has `kind` ' +
          '(`added`, `changed` or `deleted`), `key`, `old` and `new`; a value is `{type, value}` or null. `missed` counts the ' +
          'changes that were discarded because the client read too slowly.',
        tags: ['registry'],
        querystring: Type.Object(
          { prefix: Type.Optional(Type.String({ description: 'Select only keys that start with this text.' })) },
          closed,
        ),
        response: { 200: Listing('entries', Type.Ref('RegistryEntry')) },
      },
    },
    async (request, reply) => {
      const { caller, query } = request;
      if (!acceptsEventStream(request)) return { entries: await limitReads(caller, () => listInTurn(query.prefix)) };
      await limitWatches(caller, async () =>
        streamUpdates(reply, streams, await (await registry()).watch(query.prefix)),
      );
      return reply;
    },
  );

  app.get(
    KEY_PATH,
    { schema: { ...ofKey, operationId: 'getRegistryKey', summary: 'Get a registry key' } },
    ({ caller, params }) => limitReads(caller, async () => (await registry()).get(params.key)),
  );
};

export const registryWriteRoutes: RoutePlugin = async (app, { registry }) => {
  app.put(
    KEY_PATH,
    {
      config: { keepsBody: true },
      schema: {
        ...ofKey,
        operationId: 'setRegistryKey',
        summary: 'Create or replace a registry key',
        body: Type.Object(typedValue, closed),
        response: { 200: Type.Object({ changed: Changed, ...RegistryEntrySchema.properties }, closed) },
      },
    },
    async ({ params, body }) => (await registry()).set(params.key, body.type, body.value),
  );

  app.post(
    `${KEY_PATH}/increment`,
    {
      schema: {
        ...ofKey,
        operationId: 'incrementRegistryKey',
        summary: 'Atomically add to an integer registry key',
        body: Type.Object({ by: Type.Integer({ description: 'The number to add. May be negative.' }) }, closed),
      },
    },
    async ({ params, body }) => (await registry()).increment(params.key, body.by),
  );

  app.delete(
    KEY_PATH,
    {
      schema: {
        ...ofKey,
        operationId: 'deleteRegistryKey',
        summary: 'Delete a registry key',
        response: { 204: Type.Null({ description: 'The key was deleted.' }) },
      },
    },
    async ({ params }, reply) => {
      await (await registry()).delete(params.key);
      return reply.code(204).send(null);
    },
  );
};
