description: The failed cleanup of an attempt fences its node, although the service has failed on the peer too.
caught-by: --script packages/simulator/test/clusters/retry-stays-with-the-volume.txt
edits:
  - file: packages/crm/src/scheduling/spared-nodes.ts
    find: |
      const retried = failed.every((resource) => isRetried(state, resource))
    replace: |
      const retried = failed.length === 0
