description: A host that was already off is powered on.
caught-by: --script packages/simulator/test/clusters/found-off-stays-off.txt
edits:
  - file: packages/crm/src/member/fencing/agent-runs.ts
    find: |
      query === 'off' ? 'off' : order.action
    replace: |
      order.action
