import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { expectAsInFile } from '../../../foundation/test/proto-file.ts';
import { decodeMessage, encodeManagerMessage, ManagerFrame, MESSAGE_FORMAT } from '../../src/io/codec.ts';
import type { MessageBody } from '../../src/replicated/messages/messages.ts';

const NOW = { epochMs: 1_700_000_000_123, clusterMs: 456 };

const messages: readonly MessageBody[] = [
  { type: 'caught-up', epoch: '7.1/1:2:3', revision: 9, diskError: null, operations: [] },
  { type: 'durable', commandId: 'ünïcode-1' },
  { type: 'snapshot', epoch: '7.1/1:2:3', part: 0, parts: 2, text: '{"half of a pair":"\ud83d' },
  {
    type: 'command',
    commandId: 'c',
    command: { type: 'move', resource: 'web', node: null },
    requester: { by: 'alice', reason: 'quieter there' },
  },
  {
    type: 'result',
    operationId: 'o',
    status: 'timed-out',
    exitCode: 1,
    exitReason: 'no answer',
    durationMs: 20_000.5,
    detection: null,
  },
];

describe('the message codec', () => {
  it('matches the frame definition in the .proto file', () => {
    expectAsInFile(join(import.meta.dirname, '../../proto/manager.proto'), { Message: ManagerFrame });
  });

  it.each(messages.map((message) => [message.type, message] as const))('round-trips a %s message', (_, message) => {
    expect(decodeMessage(encodeManagerMessage(message, NOW))).toEqual({
      ok: true,
      body: message,
      sent: NOW,
    });
  });

  it('drops unknown fields at any depth, because parts of messages are stored', () => {
    const later = { later: 1 };
    const settings = { device: '/dev/watchdog', timeoutMs: 1 };
    const armed = { settings, driver: 'softdog', timeoutMs: 1, lastFeedWithinMs: 1 };
    const user = { name: 'alice', role: 'viewer', passwordDigest: '', sessionSecret: 'a'.repeat(43) } as const;
    const reporting = (watchdog: typeof armed): MessageBody => ({
      type: 'witness',
      epoch: '1',
      step: { kind: 'report', report: { witness: null, watchdog, watchdogError: null, isDeparting: false } },
    });
    const putting = (each: typeof user): MessageBody => ({
      type: 'command',
      commandId: '1',
      requester: { by: 'root', reason: '' },
      command: { type: 'put-user', user: each, replaces: null },
    });
    for (const [sent, received] of [
      [reporting({ ...armed, settings: { ...settings, ...later } }), reporting(armed)],
      [putting({ ...user, ...later }), putting(user)],
    ] as const)
      expect(decodeMessage(encodeManagerMessage(sent, NOW))).toEqual({ ok: true, body: received, sent: NOW });
  });

  it('never throws on arbitrary bytes', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
        expect(decodeMessage(bytes)).toHaveProperty('ok');
      }),
    );
  });

  it('never throws on a corrupted message or decodes it as another kind', () => {
    const arbitrary = fc.tuple(fc.constantFrom(...messages), fc.nat(), fc.nat({ max: 255 }));
    fc.assert(
      fc.property(arbitrary, ([message, at, value]) => {
        const bytes = encodeManagerMessage(message, NOW);
        bytes[at % bytes.length] = value;
        const decoded = decodeMessage(bytes);
        if (decoded.ok) expect(decoded.body.type).toBe(message.type);
      }),
    );
  });

  it('rejects an unknown format and names both versions', () => {
    const body = new TextEncoder().encode('{}');
    const bytes = ManagerFrame.encode({ format: 9, kind: 'caught-up', ...NOW, body });
    expect(decodeMessage(bytes)).toMatchObject({ ok: false, reason: expect.stringContaining('format 9') });
    expect(decodeMessage(bytes)).toMatchObject({
      reason: expect.stringContaining(`supports format ${MESSAGE_FORMAT}`),
    });
  });

  it('rejects a body with a missing field and names the message kind', () => {
    const body = new TextEncoder().encode('{"type":"durable"}');
    const bytes = ManagerFrame.encode({ format: MESSAGE_FORMAT, kind: 'durable', ...NOW, body });
    expect(decodeMessage(bytes)).toMatchObject({ ok: false, reason: expect.stringContaining('durable') });
  });
});
