description: A command that is pending when two nodes lose contact is not answered until one of them is fenced.
caught-by: --script packages/simulator/test/clusters/command-in-flight-at-a-partition.txt
edits:
  - file: packages/crm/src/manager-core.ts
    find: |
      configuration.left.length > 0
    replace: |
      configuration.left.length < 0
