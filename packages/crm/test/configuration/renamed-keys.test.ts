/** A renamed configuration key keeps working in every document that an earlier release stored. */
import { afterEach, describe, expect, it } from 'vitest';
import { checkDocument, editDocument, pathAsWritten, readNewConfiguration } from '../../src/configuration/index.ts';
import { applyMessage } from '../../src/controller/replica/apply.ts';
import { type ApplyContext, EDITION } from '../../src/controller/replica/context.ts';
import { cachingEnvironment, readDocument } from '../../src/io/environment.ts';
import { document, settledState } from '../controller/two-nodes.ts';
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

  it('computes the digest that the previous release computed, under either name', () => {
    const text = 'cluster: pinned\nnodes:\n  alpha: { id: 1, links: [10.0.0.1] }\n';
    const digest = 'd3ffdef907e9ae5506235fd3c64dc37b7f888cf46c65deb9833a7718281b9616';
    expect(readDocument(withKey('isolation-patience', text), '')).toMatchObject({ digest });
    expect(readDocument(withKey('fencing-grace-period', text), '')).toMatchObject({ digest });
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

describe('during a rolling upgrade', () => {
  function proposedDocuments(
    text: string,
    edition: number,
    { members = ['alpha', 'beta'], current = document() } = {},
  ): readonly string[] {
    const reading = readDocument(current, '');
    if (!reading.ok) throw new Error(reading.refusal.message);
    const context: ApplyContext = {
      ...{
        state: { ...settledState(), document: current },
        configuration: reading.configuration,
        environment: cachingEnvironment(),
      },
      ...{ epoch: 'epoch', ring: 'ring', ringSeq: 1, groupChange: 1, members, edition },
      ...{ sender: 'alpha', writer: { by: 'alpha', epochMs: 0 }, consequences: [] },
      standing: 'primary',
    };
    const command = { type: 'configure', document: text, origin: 'draft.yaml' } as const;
    applyMessage(context, { type: 'command', commandId: 'id', command, asker: { by: 'root', reason: '' } });
    return context.state.proposals.map((proposal) => proposal.document);
  }

  it('replicates the old name as it is', () => {
    expect(proposedDocuments(OLD, 2)).toEqual([OLD]);
  });

  it('rejects the new name, as an older member does, until all members can read it', () => {
    expect(proposedDocuments(NEW, 2)).toEqual([]);
    expect(proposedDocuments(NEW, EDITION)).toEqual([NEW]);
  });

  it('rejects introducing the new name while a node is offline, but accepts it once the configuration has it', () => {
    const edited = `${NEW}# edited\n`;
    expect(proposedDocuments(edited, EDITION, { members: ['alpha'], current: OLD })).toEqual([]);
    expect(proposedDocuments(edited, EDITION, { members: ['alpha'], current: NEW })).toEqual([edited]);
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
