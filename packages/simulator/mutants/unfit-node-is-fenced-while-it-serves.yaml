description: A node that cannot launch agents is fenced although its service answers.
caught-by: --matrix sick-hosts --cell no-launch/active/nothing/bmc/lasts
edits:
  - file: packages/crm/src/dc/fencing/obstructions.ts
    find: |
      if (probe === 'answered') return [];
    replace: |
      if (probe === 'answered') return resources;
