/** A renamed configuration key keeps working in every document that an earlier release stored. */
import { afterEach, describe, expect, it } from 'vitest';
import { checkDocument, editDocument, pathAsWritten, readNewConfiguration } from '../../src/configuration/index.ts';
import { readDocument } from '../../src/io/environment.ts';
import { document } from '../controller/two-nodes.ts';
import { ManagerBed, reached } from '../io/managers-on-rings.ts';

const NEW_PATH = ['defaults', 'fencing-grace-period'];
const withKey = (key: string, text = document()): string =>
  editDocument(text, [{ type: 'set', path: ['defaults', key], text: '3s' }]);
const OLD = withKey('isolation-patience');
const NEW = withKey('fencing-grace-period');
const severities = (text: string, origin: string, storedDocument = ''): readonly string[] =>
  checkDocument(text, origin, { storedDocument })
    .problems.filter(({ message }) => message.includes('fencing-grace-period'))
    .map(({ severity }) => severity);

describe('reading a document with an old key name', () => {
  it('converts the key and leaves the text unchanged', () => {
    expect(readDocument(OLD, '')).toMatchObject({
      document: OLD,
      configuration: { defaults: { fencingGracePeriodMs: 3000 } },
    });
  });

  it('computes the same digest under either name', () => {
    expect(readDocument(OLD, '')).toEqual({ ...readDocument(NEW, ''), document: OLD });
  });

  it('rejects a document that has both names', () => {
    const both = withKey('isolation-patience', NEW);
    expect(readDocument(both, '')).toMatchObject({ refusal: { code: 'NYX_CONFIG_DUPLICATE_KEY' } });
  });

  it('rejects a new file with an error that names the new key', () => {
    expect(checkDocument(OLD, 'draft.yaml', {}).valid).toBe(false);
    expect(severities(OLD, 'draft.yaml', NEW)).toEqual(['error']);
    expect(severities(NEW, 'draft.yaml', OLD)).toEqual([]);
  });

  it('only warns about the installed file, a restored backup and a change to a stored document', () => {
    expect(severities(OLD, '/etc/nyx/nyx.yaml')).toEqual(['warning']);
    expect(readNewConfiguration(OLD, 'restored.yaml').ok).toBe(true);
    expect(severities(`${OLD}# edited\n`, 'draft.yaml', OLD)).toEqual(['warning']);
  });

  it('applies an edit of the new name to the old key, without renaming it', () => {
    expect(editDocument(OLD, [{ type: 'set', path: NEW_PATH, text: '4s' }])).toBe(OLD.replace(': 3s', ': 4s'));
    expect(pathAsWritten(OLD, NEW_PATH)).toEqual(['defaults', 'isolation-patience']);
    expect(pathAsWritten(NEW, NEW_PATH)).toEqual(NEW_PATH);
  });
});

describe('a cluster that was created with the old name', () => {
  const names = ['alpha', 'beta'] as const;
  const bed = new ManagerBed(names, OLD);
  afterEach(() => bed.close());

  it('accepts edits and restored versions, and rejects the old name once it has been replaced', async () => {
    await Promise.all(names.map((name) => bed.boot(name)));
    const manager = bed.manager('alpha');
    await reached(
      () => manager.status().settled && manager.status().nodes.every(({ state }) => state === 'online'),
      () => bed.describe(),
    );
    const apply = (text: string) => manager.submit({ type: 'configure', document: text, origin: 'draft.yaml' });
    await apply(`${OLD}# edited\n`);
    await apply(NEW);
    await expect(apply(`${OLD}# new file\n`)).rejects.toThrow('renamed to `defaults.fencing-grace-period`');
    await apply(manager.configurationAt(1).document);
    expect(manager.configurationDocument().document).toBe(OLD);
  }, 180_000);
});
