description: A service returns to the node on which its promotion has failed, although another node can serve.
caught-by: --cluster --scenario sites --seeds 30 --from 27
edits:
  - file: packages/scheduler/src/place/promoted-role.ts
    find: |
      new Set(failedOn)
    replace: |
      new Set()
