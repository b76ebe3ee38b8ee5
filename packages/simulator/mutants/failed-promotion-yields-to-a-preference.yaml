description: The ban after a failed promotion yields to a higher promotion score, although the active node has no new fault.
caught-by: --cluster --scenario sites --seeds 30 --from 27
edits:
  - file: packages/crm/src/scheduling/impaired-nodes.ts
    find: |
      failed.count === 1 && now.placement < likeFailed.placement
    replace: |
      true
