import { describe, expect, test } from 'vitest';
import { readConfiguration } from '../read-configuration.ts';
import { localPartOf } from './local-part.ts';

const LOCAL = `cluster: nyx
nodes:
  alpha: { id: 1, links: [10.0.1.1, 10.77.1.1] }
  beta:  { id: 2, links: [10.0.1.2, 10.77.1.2] }
key-file: /etc/nyx/cluster.key
`;

describe('the node-local part of a configuration', () => {
  test('is valid despite errors in other sections, and keeps its line numbers', () => {
    const document = `resources:\n  web: { agnt: ocf:heartbeat:nginx }\n${LOCAL}fencing: nonsense\ntiming: fast\n`;
    expect(readConfiguration(document, 'file').ok).toBe(false);
    const part = localPartOf(document) ?? '';
    const read = readConfiguration(part, 'file');
    expect(read.ok && read.configuration.timing.profile).toBe('fast');
    expect(part.split('\n').indexOf('cluster: nyx')).toBe(document.split('\n').indexOf('cluster: nyx'));
  });

  test.each([true, false])(
    'gives the ring the same watchdog as the whole file, with a witness and self-fencing: %s',
    (isOn) => {
      const document = `${LOCAL}witness: { backend: etcd, url: "https://w" }\nwatchdog: { self-fencing: ${isOn} }\n`;
      for (const text of [document, localPartOf(document) ?? ''])
        expect(readConfiguration(text, 'file')).toMatchObject({
          configuration: { watchdog: isOn ? null : { timeoutMs: 10_000 } },
        });
    },
  );

  test('keeps the errors in node-local keys', () => {
    const read = readConfiguration(localPartOf(`${LOCAL}timing: fsat\nfencing: unfenced\n`) ?? '', 'file');
    expect(read.ok).toBe(false);
  });

  test('is null if the file is not a YAML mapping', () => {
    expect(localPartOf('- a\n- b\n')).toBeNull();
    expect(localPartOf('cluster: [')).toBeNull();
  });
});
