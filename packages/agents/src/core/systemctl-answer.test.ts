import { expect, test } from 'vitest';
import { isSystemdAnswer } from './systemctl-answer.ts';

test.each([
  'Job for web.service failed because the control process exited with error code.',
  'Job for web.service canceled.',
  "A dependency job for web.service failed. See 'journalctl -xe' for details.",
  'Failed to start web.service: Unit db.service not found.',
  'Failed to stop web.service: Operation refused, unit web.service may be requested by dependency only.',
  'Failed to get properties: Unit name web@.service is neither a valid invocation ID nor unit name.',
  'Failed to reset failed state of unit web.service: Unit web.service not loaded.',
])('treats as a reply from systemd: %s', (stderr) => {
  expect(isSystemdAnswer(stderr)).toBe(true);
});

test.each([
  'Failed to connect to bus: Connection refused',
  'Failed to connect to bus: No such file or directory',
  'Failed to get properties: Transport endpoint is not connected',
  'Warning! D-Bus connection terminated.\nFailed to wait for response: Connection reset by peer',
  'Failed to stop web.service: Message recipient disconnected from message bus without replying',
  'Failed to get properties: Unit dbus-org.freedesktop.systemd1.service not found.',
  'A message of a later version',
  '',
])('treats as no reply, to be retried: %s', (stderr) => {
  expect(isSystemdAnswer(stderr)).toBe(false);
});
