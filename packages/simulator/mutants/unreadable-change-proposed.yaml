description: A configuration is proposed although a member runs a release that cannot read it.
caught-by: --script packages/simulator/test/clusters/new-value-during-upgrade.txt
edits:
  - file: packages/crm/src/replicated/apply/commands/changes.ts
    find: |
      featureLevelRefusal(state, reading.featureLevel) ?? (command.isHandover
    replace: |
      (command.isHandover
