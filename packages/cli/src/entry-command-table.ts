/** The section of the command table for single entries of the configuration. */
import type { TableSection } from './command.ts';

const commands = () => import('./commands/entries.ts');

export const ENTRY_SECTION: TableSection = {
  heading: 'Edit the configuration',
  entries: [
    {
      words: 'resource list',
      kind: 'query',
      summary: 'List resources and where they run',
      load: async () => (await import('./commands/listings.ts')).resourceList,
    },
    {
      words: 'resource show',
      kind: 'query',
      summary: "Show a resource's settings, constraints and state",
      load: async () => (await import('./commands/listings.ts')).resourceShow,
    },
    {
      words: 'resource add',
      kind: 'state',
      summary: 'Add a resource',
      load: async () => (await commands()).resourceAdd,
    },
    {
      words: 'resource remove',
      kind: 'state',
      summary: 'Remove a resource from the configuration',
      load: async () => (await commands()).resourceRemove,
    },
    {
      words: 'resource set',
      kind: 'state',
      summary: 'Change settings of a resource',
      load: async () => (await commands()).resourceSet,
    },
    {
      words: 'resource unset',
      kind: 'state',
      summary: 'Reset settings of a resource',
      load: async () => (await commands()).resourceUnset,
    },
    {
      words: 'constraint list',
      kind: 'query',
      summary: 'List constraints and their numbers',
      load: async () => (await commands()).constraintList,
    },
    {
      words: 'constraint add',
      kind: 'state',
      summary: 'Add a location, colocation or ordering constraint',
      load: async () => (await commands()).constraintAdd,
    },
    {
      words: 'constraint remove',
      kind: 'state',
      summary: 'Remove a constraint',
      load: async () => (await commands()).constraintRemove,
    },
    {
      words: 'node list',
      kind: 'query',
      summary: 'List nodes and their state',
      load: async () => (await import('./commands/listings.ts')).nodeList,
    },
    {
      words: 'node add',
      kind: 'state',
      summary: 'Add a node to the configuration',
      load: async () => (await commands()).nodeAdd,
    },
    {
      words: 'node remove',
      kind: 'state',
      summary: 'Remove a node from the configuration',
      load: async () => (await commands()).nodeRemove,
    },
    {
      words: 'node set',
      kind: 'state',
      summary: 'Change settings of a node',
      load: async () => (await commands()).nodeSet,
    },
    {
      words: 'node unset',
      kind: 'state',
      summary: 'Reset settings of a node',
      load: async () => (await commands()).nodeUnset,
    },
    {
      words: 'fence list',
      kind: 'query',
      summary: 'List fence devices and their state',
      load: async () => (await import('./commands/listings.ts')).fenceList,
    },
    {
      words: 'fence add',
      kind: 'state',
      summary: 'Add a fence device',
      load: async () => (await commands()).fenceAdd,
    },
    {
      words: 'fence remove',
      kind: 'state',
      summary: 'Remove a fence device from the configuration',
      load: async () => (await commands()).fenceRemove,
    },
    {
      words: 'fence set',
      kind: 'state',
      summary: 'Change settings of a fence device',
      load: async () => (await commands()).fenceSet,
    },
    {
      words: 'fence unset',
      kind: 'state',
      summary: 'Reset settings of a fence device',
      load: async () => (await commands()).fenceUnset,
    },
    {
      words: 'secret add',
      kind: 'state',
      summary: 'Store a password or another secret on all nodes',
      load: async () => (await import('./commands/secret.ts')).secretAdd,
    },
    {
      words: 'alert add',
      kind: 'state',
      summary: 'Add an alert recipient',
      load: async () => (await commands()).alertAdd,
    },
    {
      words: 'alert remove',
      kind: 'state',
      summary: 'Remove an alert from the configuration',
      load: async () => (await commands()).alertRemove,
    },
    {
      words: 'alert set',
      kind: 'state',
      summary: 'Change settings of an alert',
      load: async () => (await commands()).alertSet,
    },
    {
      words: 'alert unset',
      kind: 'state',
      summary: 'Reset settings of an alert',
      load: async () => (await commands()).alertUnset,
    },
    {
      words: 'defaults set',
      kind: 'state',
      summary: 'Change settings of the resource defaults',
      load: async () => (await commands()).defaultsSet,
    },
    {
      words: 'defaults unset',
      kind: 'state',
      summary: 'Reset settings of the resource defaults',
      load: async () => (await commands()).defaultsUnset,
    },
  ],
};
