/** Tests that validation and redaction agree on the secrets of a configuration. */
import { expect, test } from 'vitest';
import { redactDocument } from '../src/document/redactor.ts';
import { checkDocument } from '../src/index.ts';

const SECRET = 'Zq81x';
const BASE = 'cluster: nyx\nfencing: unfenced\nnodes:\n  a: { id: 1, links: [10.0.0.1] }\n';
const resource = (parameter: string) =>
  `resources:\n  db:\n    agent: ocf:heartbeat:pgsql\n    parameters:\n      ${parameter}\n`;
const problemsOf = (text: string) => checkDocument(text, 'file', {}).problems;
const codesOf = (text: string) => problemsOf(text).map(({ code }) => code);

test.each([
  ...[
    `password: ${SECRET} # was ${SECRET}`,
    `password: &anchor ${SECRET}`,
    `community: ${SECRET}\n      extra: -x ${SECRET}`,
    `secret_key: /${SECRET}`,
    `token: | # ${SECRET}\n        first\n        ${SECRET}`,
    `dsn: postgres://me:${SECRET}@db/x`,
    `url: https://chat/hooks/${SECRET}`,
    `url: https://host/?key=${SECRET}`,
    `header: "Authorization: Token ${SECRET}"`,
    `header: "X-Gitlab-Token: ${SECRET}"`,
    `test: snmpget -v2c -c ${SECRET} pdu`,
    `options: user=a,password=${SECRET},ro`,
  ].map(resource),
  `resources: { db: { agent: lsb:db, parameters-on: { a: { passwd: ${SECRET} } } } }`,
  `templates: { unused: { agent: lsb:db, parameters: { passwd: ${SECRET} } } }`,
  `alerts: { chat: { to: webhook, webhook: "http://chat/${SECRET}" } }`,
  `alerts: { chat: { to: webhook, webhook: { secret: bmc }, proxy: "http://nyx:${SECRET}@proxy:3128" } }`,
  `alerts: { chat: { to: ocf, program: /a, recipients: ["https://hooks.slack.com/${SECRET}"] } }`,
  `${resource('a: b')}    clients: "http://10.0.0.9/?token=${SECRET}"`,
  `  b: { id: 2, links: [10.0.0.2], attributes: { bmc_password: ${SECRET} } }`,
])('warns about %j without quoting it, hides it, and refuses the redacted copy', (part) => {
  const text = BASE + part;
  expect(codesOf(text)).toContain('NYX_CONFIG_OPEN_PASSWORD');
  expect(JSON.stringify(problemsOf(text)) + redactDocument(text)).not.toContain(SECRET);
  expect(codesOf(redactDocument(text))).toContain('NYX_CONFIG_REDACTED');
});

test.each(['password: { secret: db }', 'passwd_script: /bin/ask', 'auth: password', 'key: 1a', 'ssl_key: /etc/db.key'])(
  'neither warns about %j nor hides it',
  (parameter) => {
    const text = BASE + resource(parameter);
    expect(codesOf(text)).not.toContain('NYX_CONFIG_OPEN_PASSWORD');
    expect(redactDocument(text)).toContain(parameter);
  },
);

test.each([
  `retired: { password: ${SECRET} }`,
  `a: &x ${SECRET}\npassword: *x`,
  `a: [${SECRET}`,
  `a: 1\n---\npassword: ${SECRET}`,
])('hides the secret of %j, which is not a valid configuration', (text) => {
  expect(redactDocument(text)).not.toContain(SECRET);
});

test('does not reveal a password by hiding a public name that equals it', () => {
  expect(redactDocument(BASE + resource('password: pgsql'))).toContain('ocf:heartbeat:pgsql');
});
