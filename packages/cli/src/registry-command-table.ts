/** The `registry` section of the command table. */
import type { TableSection } from './command.ts';

const commands = () => import('./commands/registry.ts');

export const REGISTRY_SECTION: TableSection = {
  heading: "Use this node's registry (works while the manager is down)",
  entries: [
    {
      words: 'registry list',
      kind: 'query',
      summary: 'List registry keys and their values',
      load: async () => (await commands()).registryList,
    },
    {
      words: 'registry get',
      kind: 'query',
      summary: 'Print the value of a registry key',
      load: async () => (await commands()).registryGet,
    },
    {
      words: 'registry set',
      kind: 'state',
      summary: 'Create or replace a registry key',
      load: async () => (await commands()).registrySet,
    },
    {
      words: 'registry inc',
      kind: 'action',
      summary: 'Increment or decrement an integer registry key',
      load: async () => (await commands()).registryIncrement,
    },
    {
      words: 'registry delete',
      kind: 'state',
      summary: 'Delete a registry key',
      load: async () => (await commands()).registryDelete,
    },
    {
      words: 'registry watch',
      kind: 'query',
      summary: 'Print changes of registry keys until Ctrl-C',
      load: async () => (await commands()).registryWatch,
    },
  ],
};
