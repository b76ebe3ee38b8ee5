description: The final safety check before a promotion is skipped.
caught-by: --script packages/simulator/test/clusters/final-check-before-promotion.txt
edits:
  - file: packages/crm/src/controller/planning/safety.ts
    find: |
      elsewhere.length < placesFor(configuration, rise)
    replace: |
      rise.kind === 'promote' || elsewhere.length < placesFor(configuration, rise)
