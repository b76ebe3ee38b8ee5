/** Checks that no page or example prints a password, which would work for every reader who pastes it. */

import { expect, test } from 'vitest';
import { repositoryFiles } from './repository.ts';

/** The places of a password. Each captures the value. */
const FORMS = [
  /(?:passw(?:or)?d|passphrase|_pwd)(?:=| = |"?: )(\S+)/gi,
  /(?:password|identified by|shared-secret) (['"]\S+)/gi,
  /(?:requirepass |masterauth |REDISCLI_AUTH=)(\S+)/g,
  /(?:mariadb.* -p|redis-cli.* -a |ipmitool.* -P )(\S+)/g,
  /:\/\/\w+:([^\s/]+)@/g,
  /(?::[\w*]+){3}:(\S+).*pgpass/g,
  /(?:echo|printf) ([^|]+)\| *(?:nyxctl (?:secret|user)|chpasswd)/g,
];

/** A shell expansion, a reference to a secret or an Ansible variable, or an omission. A placeholder would work if pasted. */
const NO_VALUE = /^['"]?[${…]/;

const passwordsIn = (line: string): readonly string[] =>
  FORMS.flatMap((form) => [...line.matchAll(form)].map(([, value = '']) => value)).filter(
    (value) => !NO_VALUE.test(value),
  );

test.each([
  'requirepass VALUE',
  'masterauth VALUE',
  "CREATE ROLE a LOGIN PASSWORD 'VALUE'",
  "CREATE USER a IDENTIFIED BY 'VALUE'",
  'echo "*:*:*:a:VALUE" >.pgpass',
  'echo VALUE | nyxctl secret set a',
  'replication_passwd: VALUE',
  'MYSQL_PWD=VALUE mariadb-dump',
  'mariadb -u a -pVALUE',
  'https://a:VALUE@example.org',
  'shared-secret "VALUE";',
])('a literal is a password, and a variable is none, in: %s', (line) => {
  expect(passwordsIn(line.replace('VALUE', 'x7Kq'))).not.toEqual([]);
  expect(passwordsIn(line.replace('VALUE', '$value'))).toEqual([]);
});

test('no page or example prints a password', () => {
  const found = repositoryFiles()
    .filter(({ path }) => /^(?:[^/]+\.md|docs\/.*\.md|deploy\/.*\.ya?ml)$/.test(path))
    .flatMap(({ path, text }) =>
      text.split('\n').flatMap((line, index) => passwordsIn(line).map((value) => `${path}:${index + 1}: ${value}`)),
    );
  expect(found, 'store the password as a secret, and read it from /etc/nyx/secrets').toEqual([]);
});
