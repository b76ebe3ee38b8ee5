description: Only the instance that an operation ran on gets its post-notification.
caught-by: --cluster --scenario shapes --seeds 200 --from 15
edits:
  - file: packages/crm/src/replicated/rules/post-notifications.ts
    find: |
      cloneOf(recipient) !== clone
    replace: |
      recipient !== instance
