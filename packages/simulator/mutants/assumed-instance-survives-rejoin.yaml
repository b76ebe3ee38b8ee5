description: A resource that was never probed blocks the next shutdown of its node.
caught-by: --script packages/simulator/test/clusters/second-shutdown-without-a-probe.txt
edits:
  - file: packages/crm/src/replicated/state/instance.ts
    find: |
      event === 'NODE_JOINED' && instance.startedWith?.isAssumed
    replace: |
      false
