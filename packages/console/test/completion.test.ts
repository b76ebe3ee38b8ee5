/** Tests autocompletion in the configuration editor. `|` marks the cursor. */
import { editorSchema } from '@nyx/config';
import { expect, it } from 'vitest';
import { type OfferSchema, type OfferSources, offersAt } from '../src/model/completion.ts';

const parameter = (name: string, ...values: string[]) => ({
  name,
  values,
  description: '',
  longDescription: '',
  type: 'string' as const,
  secret: false,
  required: false,
  defaultValue: null,
});
const SOURCES: OfferSources = {
  schema: async () => editorSchema() as OfferSchema,
  agents: async () => ({ resourceAgents: ['ocf:heartbeat:nginx'], fenceAgents: ['fence_ipmilan'] }),
  manualOf: async (agent) => ({
    agent,
    actions: [],
    description: '',
    parameters:
      agent === 'fence_ipmilan' ? [parameter('ip'), parameter('method', 'onoff', 'cycle')] : [parameter('httpd')],
  }),
};

async function wordsAt(text: string): Promise<readonly string[]> {
  const [before = '', after = ''] = text.split('|');
  return (await offersAt(SOURCES, before, after)).map(({ word }) => word);
}

const WEB = 'resources:\n  web:\n';
const NGINX = '    agent: ocf:heartbeat:nginx\n';
const POWER = 'fencing:\n  power: { agent: fence_ipmilan, targets: [a, b], parameters: {';

it.each([
  ['the top-level keys', `${WEB}${NGINX}|`, 'fencing', 'agent'],
  ['the keys of a resource in a group', `${WEB}    group:\n      server:\n\n# why\n        |`, 'operations', 'nodes'],
  ['only keys that are not set yet', `${WEB}    |\n${NGINX}`, 'parameters', 'agent'],
  ['the keys of a list entry', 'constraints:\n  - { colocate: a, with: b }\n  - { |', 'colocate', 'cluster'],
  ['the allowed values of a key', 'timing: |', 'fast', 'true'],
  ['true and false for a boolean', 'quorum:\n  two-node: |', 'true', 'fast'],
])('the schema completes %s', async (_, text, offered, foreign) => {
  const words = await wordsAt(text);
  expect(words).toContain(offered);
  expect(words).not.toContain(foreign);
});

it.each([
  ['resource agents for a resource', `${WEB}    agent: |`, ['ocf:heartbeat:nginx']],
  ['fence agents for a device', 'fencing:\n  power: { agent: | }', ['fence_ipmilan']],
  ['the parameters of an agent named above', `${WEB}${NGINX}    parameters:\n      |`, ['httpd']],
  ['the parameters of an agent named below', `${WEB}    parameters:\n      |\n${NGINX}`, ['httpd']],
  ['only parameters that are not set yet', `${POWER} password: { secret: x }, ip: "a, b: }", | } }`, ['method']],
  ['the values of a parameter', `${POWER} method: | } }`, ['onoff', 'cycle']],
  ["nothing from another resource's agent", `${WEB}${NGINX}  other:\n    parameters:\n      |`, []],
  ['nothing for an agent that is not installed', `${WEB}    agent: ocf:heartbeat:ngin\n    parameters: { |`, []],
  ['nothing in a comment', `${WEB}    agent: # |`, []],
])('agent metadata completes %s', async (_, text, words) => {
  expect(await wordsAt(text)).toEqual(words);
});
