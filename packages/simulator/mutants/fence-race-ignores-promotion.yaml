description: A promoted instance gives its node no advantage in the two-node fence race.
caught-by: --script packages/simulator/test/clusters/promoted-on-the-higher-id.txt
edits:
  - file: packages/crm/src/replicated/state/instance-queries.ts
    find: |
      if (isPromoted(instance.state))
    replace: |
      if (false)
