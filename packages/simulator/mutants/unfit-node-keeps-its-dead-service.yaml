description: A node that cannot stop its dead service is never fenced.
caught-by: --matrix sick-hosts --cell no-launch/active/service-crashes/bmc/lasts
edits:
  - file: packages/crm/src/dc/fencing/unfit-watch.ts
    find: |
      return [...due, ...unfit];
    replace: |
      return [...due, ...unfit.slice(1)];
