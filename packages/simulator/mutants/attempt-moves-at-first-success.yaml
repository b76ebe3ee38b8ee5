description: The first success of an attempt moves the running prerequisites, although the service could come up beside them.
caught-by: --cluster --scenario sites --seeds 1 --from 5073
edits:
  - file: packages/crm/src/replicated/model/instance-model.ts
    find: |
      isInAttempt(cluster, resource)
    replace: |
      false
