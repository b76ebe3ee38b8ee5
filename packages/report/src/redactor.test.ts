import { expect, test } from 'vitest';
import { Redactor } from './redactor.ts';

test.each([
  ['password=abc next', 'password=REDACTED next'],
  ['stderr="OCF_RESKEY_passwd=abc\\nnext"', 'stderr="OCF_RESKEY_passwd=REDACTED\\nnext"'],
  ['options=user=a,password=abc', 'options=user=a,password=REDACTED'],
  ["run --password 'a b' now", 'run --password REDACTED now'],
  ['{"api_key": "a b"}', '{"api_key": REDACTED}'],
  ['POST https://chat.example.org/hooks/abc failed', 'POST https://chat.example.org/REDACTED failed'],
  ['postgres://me:a@b@db/x', 'postgres://me:REDACTED@db/x'],
  [`nyxi_${'A'.repeat(64)}`, 'REDACTED'],
  ['Authorization: Bearer abc', 'Authorization: Bearer REDACTED'],
  ['a -----BEGIN EC PRIVATE KEY-----\nabc', 'a REDACTED'],
  ['stdout="abc\\nde+f=\\n-----END PRIVATE KEY-----"', 'stdout="REDACTED"'],
  ['warn    12 | …word: abc }', 'warn    12 | REDACTED'],
])('redacts a secret that it does not know in %j', (text, expected) => {
  expect(new Redactor().text(text)).toBe(expected);
});

test.each(['the ring token is late  silentMs=5', 'token-timeout=1s', 'password_script=/bin/ask'])(
  'keeps %j',
  (text) => {
    expect(new Redactor().text(text)).toBe(text);
  },
);

test('redacts a known secret that is escaped, encoded or truncated', () => {
  const secret = 'correct "horse" (battery)+*';
  const redactor = new Redactor();
  redactor.addSecret(`${secret}\n`);
  const forms = [
    secret,
    JSON.stringify(secret).slice(1, -1),
    encodeURIComponent(secret),
    btoa(secret),
    secret.slice(5),
    secret.slice(0, -5),
  ];
  for (const form of forms) expect(redactor.text(`<${form}>`)).toBe('<REDACTED>');
});

test('redacts the values and comments of a configuration, and keeps the names of secrets', () => {
  const text = `# was hunter2
key: /etc/nyx/cluster.key
fencing:
  one:
    parameters: { password: 0123, secret: inline, pwd: x, passwd: { secret: bmc } } # hunter3
    # hunter4
`;
  const redactor = new Redactor();
  redactor.addConfiguration(text);
  expect(redactor.configuration(text)).toBe(`key: /etc/nyx/cluster.key
fencing:
  one:
    parameters: { password: REDACTED, secret: REDACTED, pwd: REDACTED, passwd: { secret: bmc } }
`);
  expect(redactor.text('ipmitool -P 0123 bmc')).toBe('ipmitool -P REDACTED bmc');
});

test('redacts a password that the agent receives in another spelling than the file has', () => {
  const redactor = new Redactor();
  redactor.addConfiguration('parameters: { password: "a\\u0062cd" }');
  expect(redactor.text('abcd')).toBe('REDACTED');
});
