import { expect, it } from 'vitest';
import { proposeVmTiming } from './timing-choice.ts';

it.each([
  [[''], true],
  [['Yes'], true],
  [['n'], false],
  [['what', 'no'], false],
])('timing: vm is the default answer, after its cost is shown: %j', async (answers, isAccepted) => {
  const shown: string[] = [];
  const ask = async (): Promise<string> => {
    expect(shown.join(' ')).toContain('5.5 minutes');
    return answers.shift() ?? expect.unreachable();
  };
  expect(await proposeVmTiming({ ask, note: (line = '') => void shown.push(line) }, 'witness')).toBe(isAccepted);
});

it('does not take the end of the input for the default answer', async () => {
  const proposal = proposeVmTiming({ ask: async () => null, note: () => {} }, 'witness');
  await expect(proposal).rejects.toThrow('No timing was chosen');
});

it('proposes nothing without a terminal', async () => {
  expect(await proposeVmTiming({ ask: null, note: () => expect.unreachable() }, 'witness')).toBeNull();
});
