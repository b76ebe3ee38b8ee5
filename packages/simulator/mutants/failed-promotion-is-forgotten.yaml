description: A service returns to the node on which its promotion has failed, although another node can serve.
caught-by: --cluster --scenario sites --seeds 30 --from 27
edits:
  - file: packages/scheduler/src/place/promoted-role.ts
    find: |
      new Map(banned.map(
    replace: |
      new Map(banned.slice(0, 0).map(
