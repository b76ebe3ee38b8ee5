description: A returning DRBD replica starts although a forced recovery has passed over its writes.
caught-by: --matrix recoveries --cell recovered/witness/joins/keep
edits:
  - file: packages/crm/src/replicated/model/constraint-models.ts
    find: |
      ...held,
    replace: |
      ...held.slice(0, 0),
