import { expect, test } from 'vitest';
import { readConfiguration } from '../../src/configuration/index.ts';
import { KNOWN_HOST } from './known-host.ts';

const PING = 'ocf:pacemaker:ping';

/** Returns the error codes for a value of `dampen`, which the agent declares as an integer. */
function problemsOf(value: string, defaultValue: string): readonly string[] {
  const parameter = { name: 'dampen', type: 'integer', required: false, options: [], defaultValue } as const;
  const document = `cluster: nyx
nodes: { nyx-primary: { id: 1, links: [12.0.1.1] } }
fencing: unfenced
resources: { gateway: { agent: ${PING}, parameters: { dampen: ${value} } } }
`;
  const agents = {
    resourceAgents: [PING],
    fenceAgents: [],
    descriptions: new Map([[PING, { parameters: [parameter] }]]),
  };
  const result = readConfiguration(document, '/etc/nyx/nyx.yaml', { ...KNOWN_HOST, agents });
  return result.ok ? [] : result.errors.map(({ code }) => code);
}

test("a parameter must have its declared type, unless the agent's own default violates that type", () => {
  expect(problemsOf('1s', '5')).toEqual(['NYX_CONFIG_PARAMETER_VALUE']);
  expect(problemsOf('1s', '5s')).toEqual([]);
});
