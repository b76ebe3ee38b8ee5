description: What is blocked is probed anew, and then recovered, where another instance is to be promoted.
caught-by: --cluster --scenario tickets --seeds 1 --from 47
edits:
  - file: packages/crm/src/controller/planning/safety.ts
    find: |
      !isBlockedAt(state, configuration, place)
    replace: |
      place !== null
