import { keepMessagesAsData, t } from '@nyx/foundation';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { ocfExitReason, printableOutput, printableTail, withoutSecrets } from './printable-text.ts';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

test.each([
  ['colours', '\u001b[1;31mred\u001b[0m', 'red'],
  ['a window title', '\u001b]0;title\u0007text', 'text'],
  ['a carriage return that would overwrite the line', 'good\rbad', 'good\ufffdbad'],
  ['marks that reverse the reading direction', 'a\u202eb', 'a\ufffdb'],
  ['Windows line ends', 'a\r\nb', 'a\nb'],
  ['other languages', 'größer → 大', 'größer → 大'],
])('%s', (_, input, output) => {
  expect(printableOutput(input)).toBe(output);
});

test('for any bytes, the tail is bounded and has no control characters except tab and line feed', () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 400 }), fc.integer({ min: 1, max: 100 }), (output, charactersMax) => {
      const tail = printableTail(output, charactersMax);
      expect(tail.length).toBeLessThanOrEqual(charactersMax);
      expect(tail).not.toMatch(/[[\p{Cc}\p{Zl}\p{Zp}]--[\n\t]]/v);
    }),
  );
});

test('redacts every secret of four or more characters, at any position and even if secrets overlap', () => {
  const secret = fc.string({ minLength: 4, maxLength: 8, unit: fc.constantFrom('a', 'b', 'x') });
  const text = fc.string({ unit: fc.constantFrom('a', 'b', 'x', ' '), maxLength: 60 });
  fc.assert(
    fc.property(fc.array(secret, { maxLength: 3 }), fc.array(text), (secrets, texts) => {
      const blanked = withoutSecrets(texts.join(secrets.join('')), secrets);
      for (const value of secrets) expect(blanked).not.toContain(value);
    }),
  );
});

test.each([
  ['the last of several', 'ocf-exit-reason:one\nnoise\nocf-exit-reason: two \nmore', 'two'],
  ['without a line end', 'ERROR: ocf-exit-reason:cannot mount', 'cannot mount'],
  ['none', 'error: something', ''],
  ['empty', 'ocf-exit-reason:\n', ''],
])('exit reason: %s', (_, stderr, reason) => {
  expect(ocfExitReason(bytes(stderr))).toBe(reason);
});

test('limits the length of an exit reason', () => {
  expect(ocfExitReason(bytes(`ocf-exit-reason:${'x'.repeat(9999)}`)).length).toBeLessThanOrEqual(300);
});

test('a secret is redacted in a value of a message, and where it spans two values', () => {
  onTestFinished(keepMessagesAsData());
  const message = (first: string, second: string): string => t`${first}: ${second}`;
  expect(withoutSecrets(message('login', 'hunter2'), ['hunter2'])).toBe(message('login', '********'));
  expect(withoutSecrets(message('admin', 'hunter2'), ['admin: hunter2'])).toBe('********');
});

test.each([[[]], [['another']]])("redacts DRBD's shared secret, with the known secrets %j", (secrets) => {
  const line = "Command 'drbdsetup-84 connect data --cram-hmac-alg=sha256 --shared-secret=abc --protocol=C' terminated";
  expect(withoutSecrets(line, secrets)).toBe(line.replace('abc', 'REDACTED'));
});
