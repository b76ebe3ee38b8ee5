description: The suspicion timeout grows without limit after stalls.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/links/stall-meter.ts
    find: |
      Math.min(this.capMs, this.#baseTimeoutMs + (worst?.latenessMs ?? 0) * WIDENING_PER_LATENESS)
    replace: |
      this.#baseTimeoutMs + (worst?.latenessMs ?? 0) * WIDENING_PER_LATENESS
