import { expect, test } from 'vitest';
import { pidFileIn } from './nginx-agent.ts';

test.each([
  ['user www;\npid /run/site.pid;\n', '/run/site.pid'],
  ['user www; pid "/run/site.pid";', '/run/site.pid'],
  ['# pid /run/old.pid;\nevents {}\n', null],
  ['pid logs/nginx.pid;', '/usr/share/nginx/logs/nginx.pid'],
  ['http { server { set $pid 1; } }', null],
])('finds the pid file in %o', (configuration, file) => {
  expect(pidFileIn(configuration)).toBe(file);
});
