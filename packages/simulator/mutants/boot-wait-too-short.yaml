description: Hosts that boot together get six seconds to join instead of a minute.
caught-by: --script packages/simulator/test/clusters/one-node-boots-slowly.txt
edits:
  - file: packages/crm/src/dc/fencing/absence-watch.ts
    find: |
      pending: 60_000
    replace: |
      pending: 6_000
