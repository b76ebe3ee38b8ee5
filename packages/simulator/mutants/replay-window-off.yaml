description: Replayed datagrams are accepted.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/protection/replay-window.ts
    find: |
      if (counter < 1 || counter <= this.#highest - REPLAY_WINDOW) return false;
    replace: |
      if (counter >= 0) return true;
