description: Fragments of two different frames are reassembled into one.
caught-by: --seeds 100 --from 1
edits:
  - file: packages/membership/src/core/links/reassembler.ts
    find: |
      { ways: new Map<number, Way>(), bytes: 0 }
    replace: |
      [...this.#open.values()].find((other) => other.ways.get(link)?.parts.length === count) ?? { ways: new Map<number, Way>(), bytes: 0 }
