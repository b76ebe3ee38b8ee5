description: A node whose manager has ended counts as lost.
caught-by: --script packages/simulator/test/clusters/all-managers-end-at-once.txt
edits:
  - file: packages/crm/src/controller/replica/presence.ts
    find: |
      node.isGivenUp ? 'lost' : 'manager-gone'
    replace: |
      'lost'
