import { expect, it } from 'vitest';
import { createdFiles, occupiedEndpoint } from './nginx-needs.ts';

it('finds the files that a start creates, but no others', () => {
  const configuration = `pid /run/a.pid; # error_log /old;
    error_log stderr; http { access_log "/var/log/a.log" main; access_log off; access_log /var/log/$host/a.log; }`;
  expect(createdFiles(configuration)).toEqual(['/run/a.pid', '/var/log/a.log']);
});

it.each([
  ['80', '0.0.0.0:80', true],
  ['80 default_server', '127.0.0.53%lo:80', true],
  ['192.0.2.1:80', '*:80', true],
  ['[::]:80', '[::]:80', true],
  ['192.0.2.1:80', '127.0.0.1:80', false],
  ['80', '[::]:80', false],
  ['80', '0.0.0.0:8080', false],
  ['443 quic', '0.0.0.0:443', false],
  ['unix:/run/a.sock', '0.0.0.0:80', false],
])('listen %s beside a socket on %s is occupied: %s', (endpoint, socket, isOccupied) => {
  const found = occupiedEndpoint(`server { listen ${endpoint}; }`, `LISTEN 0 511 ${socket} 0.0.0.0:*\n`);
  expect(found !== undefined).toBe(isOccupied);
});
