import { expect, it } from 'vitest';
import { checkDocument } from '../check-document.ts';

const START = `cluster: nyx
nodes: { alpha: { id: 1, links: [10.0.0.1] } }
fencing: unfenced
resources:
  site:
    group:
      ip:
        agent: lsb:ip
`;
const errorsOf = (line: string) =>
  checkDocument(`${START}${line}\n`, '', {}).problems.filter(({ severity }) => severity === 'error');

it.each([
  ['ip2:', [0, 4, 8], 6],
  ['ip2: { agent: lsb:ip }', [0, 4, 8], 6],
  ['parameters: { a: 1 }', [0, 2, 4, 6], 8],
  ['stickiness: 5', [0, 2, 6], 8],
  ['constraints: []', [2, 4, 6, 8], 0],
])('names the right indentation for "%s"', (line, wrong, right) => {
  for (const spaces of wrong) {
    const remedy = expect.stringContaining(right === 0 ? 'top-level key' : `with ${right} spaces`);
    expect(errorsOf(' '.repeat(spaces) + line), `${spaces} spaces`).toMatchObject([{ remedy }]);
  }
});

it.each(['stickines: 5', 'color: blue', 'stickiness: [1]'])('does not blame the indentation for "%s"', (line) => {
  expect(errorsOf(`        ${line}`)).toMatchObject([{ message: expect.not.stringContaining('indentation') }]);
});
