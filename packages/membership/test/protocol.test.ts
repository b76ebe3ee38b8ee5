/** Checks that the protocol field tables match their `.proto` files. */
import { join } from 'node:path';
import { test } from 'vitest';
import { expectAsInFile } from '../../foundation/test/proto-file.ts';
import { ClientFrame, RingFrame } from '../src/protocol/client.ts';
import { LinkMessage } from '../src/protocol/links.ts';
import { Entry, Frame } from '../src/protocol/ring.ts';

test.each([
  ['ring', { Frame, Entry }],
  ['links', { LinkMessage }],
  ['client', { ClientFrame, RingFrame }],
] as const)('messages are encoded as %s.proto specifies', (protocol, messages) => {
  expectAsInFile(join(import.meta.dirname, `../proto/${protocol}.proto`), messages);
});
