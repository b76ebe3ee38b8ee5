/** The `registry` section of the command table. */
const commands = () => import('./commands/registry.ts');

export const REGISTRY_SECTION = {
  heading: "Use this node's registry (works while the manager is down)",
  entries: [
    {
      words: 'registry list',
      summary: 'List registry keys and their values',
      load: async () => (await commands()).registryList,
    },
    {
      words: 'registry get',
      summary: 'Print the value of a registry key',
      load: async () => (await commands()).registryGet,
    },
    {
      words: 'registry set',
      summary: 'Create or replace a registry key',
      load: async () => (await commands()).registrySet,
    },
    {
      words: 'registry inc',
      summary: 'Increment or decrement an integer registry key',
      load: async () => (await commands()).registryIncrement,
    },
    { words: 'registry delete', summary: 'Delete a registry key', load: async () => (await commands()).registryDelete },
    {
      words: 'registry watch',
      summary: 'Print changes of registry keys until Ctrl-C',
      load: async () => (await commands()).registryWatch,
    },
  ],
};
