description: Rings merge although some of their members cannot reach each other.
caught-by: --seeds 150 --from 8
edits:
  - file: packages/membership/src/core/ring/merge-detector.ts
    find: |
      nodes.every((other) => other === node || neighbor.reachable.has(other))
    replace: |
      neighbor.reachable.size >= 0
