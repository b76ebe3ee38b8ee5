description: Fencing counts as successful although the fence device failed.
caught-by: --script packages/simulator/test/clusters/device-broken-for-minutes.txt
edits:
  - file: packages/crm/src/member/fencing/agent-runs.ts
    find: |
      succeeded ? 'succeeded' : failure
    replace: |
      'succeeded'
