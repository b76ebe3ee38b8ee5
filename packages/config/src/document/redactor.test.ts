import { randomBytes } from 'node:crypto';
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

test.each([
  'the ring token is late  silentMs=5',
  'token-timeout=1s',
  'password_script=/bin/ask',
  'mkdir -p /var/lib/mysql',
  'bypass=1',
])('keeps %j', (text) => {
  expect(new Redactor().text(text)).toBe(text);
});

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
    secret.slice(5, -5),
    secret.slice(0, -5),
  ];
  for (const form of forms) expect(redactor.text(`<${form}>`)).toBe('<REDACTED>');
});

test('redacts the values and comments of a configuration, and keeps the names of secrets', () => {
  const text = `# was hunter2
key-file: /etc/nyx/cluster.key
fencing:
  one:
    parameters: { password: 0123, secret: inline, pwd: x, passwd: { secret: bmc } } # hunter3
    # hunter4
`;
  const redactor = new Redactor();
  redactor.addConfiguration(text);
  expect(redactor.configuration(text)).toBe(`key-file: /etc/nyx/cluster.key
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

test.each([
  'erlang_cookie: Zq81x',
  'key: Zq81x',
  'url: https://Zq81x@host/',
  'conninfo: host=a password = Zq81x',
  'test: curl -s -u me:Zq81x host',
  'test: mysql -u root -pZq81x',
  'test: ipmitool -H bmc -P Zq81x power status',
  'header: "X-Api-Key: Zq81x"',
  'header: "Authorization: Bearer Zq81x"',
  "sql: ALTER ROLE me PASSWORD 'Zq81x'",
  'net: shared-secret "Zq81x";',
])('redacts the secret of the parameter %j, also where an agent prints it alone', (parameter) => {
  const text = `parameters:\n  ${parameter}`;
  const redactor = new Redactor();
  redactor.addConfiguration(text);
  expect(redactor.configuration(text)).not.toContain('Zq81x');
  expect(redactor.text('<Zq81x>')).toBe('<REDACTED>');
});

test.each(['!Zq81x', '&Zq81x', '*Zq81x', 'Zq81x\n['])(
  'omits a configuration that the password %j breaks, and redacts errors that quote it',
  (password) => {
    const text = `hook: { secret: chat }\npassword: ${password}`;
    const redactor = new Redactor();
    redactor.addConfiguration(text);
    expect(() => redactor.configuration(text)).toThrow('not valid YAML');
    expect(redactor.text('chat: unresolved Zq81x')).toBe('chat: unresolved REDACTED');
  },
);

test.each(['{ password:Zq81x }', 'options: password=a\\Zq81x'])('redacts the whole password in %j', (text) => {
  expect(new Redactor().configuration(text)).not.toContain('Zq81x');
});

test('does not treat a switch as a secret', () => {
  const redactor = new Redactor();
  redactor.addConfiguration('parameters: { check_passwd_use_empty: true, options: use_token=false }');
  expect(redactor.text('true false')).toBe('true false');
});

test('redacts a secret in a logged shell trace, and at any position in base64', () => {
  const redactor = new Redactor();
  redactor.addSecret("it's-mine");
  expect(redactor.text(JSON.stringify("+ login 'it'\\''s-mine'"))).toBe(`"+ login 'REDACTED'"`);
  for (const user of ['a', 'ab', 'abc']) expect(redactor.text(btoa(`${user}:it's-mine!`))).toContain('REDACTED');
});

test('redacts a large secret', () => {
  const secret = randomBytes(30_000).toString('base64');
  const redactor = new Redactor();
  redactor.addSecret(secret);
  expect(redactor.text(`<${secret}> <${secret.slice(-1200)}>`)).toBe('<REDACTED> <REDACTED>');
});
