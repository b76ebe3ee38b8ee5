/** Tests `what-if`: parsing of assumptions, their predicted effects, and error messages. */
import { describe, expect, it } from 'vitest';
import { serviceOn, twoNodes } from '../../test/models.ts';
import { modelPredictor, whatIf } from '../index.ts';
import { ASSUMPTION_FORMS } from './assumption.ts';

const running = twoNodes({ history: serviceOn('nyx-primary') });

describe('what if', () => {
  it('reports where each resource would move', () => {
    const { assumed, differences } = whatIf(modelPredictor(running), ['node nyx-primary standby']);
    expect(assumed).toEqual(['nyx-primary is in standby']);
    expect(differences).toEqual([
      {
        resource: 'nyx-service',
        before: 'on nyx-primary',
        after: 'on nyx-secondary',
        runsBefore: true,
        runsAfter: true,
      },
    ]);
  });

  it('reports no changes if the assumption has no effect', () => {
    expect(whatIf(modelPredictor(running), ['node nyx-secondary standby'])).toMatchObject({
      differences: [],
      changes: [],
    });
  });

  it.each([
    ['node nyx-secondary lost', 'none none none'],
    ['res_ip failed on nyx-primary', 'none interrupted interrupted'],
  ])('reports the impact on each member if %s', (assumptions, impacts) => {
    expect(whatIf(modelPredictor(running), assumptions.split(', ')).placements.map(({ impact }) => impact)).toEqual(
      impacts.split(' '),
    );
  });

  it('lists fencing first', () => {
    expect(whatIf(modelPredictor(running), ['node nyx-primary lost']).changes[0]).toBe('fence nyx-primary (off)');
  });

  it('combines several assumptions', () => {
    const { differences } = whatIf(modelPredictor(running), [
      'node nyx-primary standby',
      'node nyx-secondary  standby',
    ]);
    expect(differences).toEqual([
      { resource: 'nyx-service', before: 'on nyx-primary', after: 'nowhere', runsBefore: true, runsAfter: false },
    ]);
  });

  it('supports failures, moves and the loss of quorum', () => {
    expect(whatIf(modelPredictor(running), ['res_ip failed on nyx-primary']).changes).toContain(
      'recover res_ip on nyx-primary',
    );
    expect(whatIf(modelPredictor(running), ['move nyx-service to nyx-secondary']).differences).toHaveLength(1);
    expect(whatIf(modelPredictor(running), ['quorum lost']).differences[0]?.after).toBe('nowhere');
  });

  it.each([
    ['node nyx-primary standbye', '"standbye" is not a valid node state', 'Did you mean "standby"?'],
    ['node nyx-primry down', 'there is no node "nyx-primry"', 'Did you mean "nyx-primary"?'],
    ['move nyx-servce to nyx-primary', 'there is no resource "nyx-servce"', 'Did you mean "nyx-service"?'],
    ['remove constraint x', 'there is no constraint "x"', 'Use an existing name (none is configured).'],
    ['the moon falls', '"the moon falls" is not a valid assumption', `Use one of: ${ASSUMPTION_FORMS.join('; ')}.`],
  ])('rejects "%s" and suggests a fix', (text, message, remedy) => {
    expect(() => whatIf(modelPredictor(running), [text])).toThrow(expect.objectContaining({ message, remedy }));
  });
});
