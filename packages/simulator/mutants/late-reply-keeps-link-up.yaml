description: A heartbeat reply keeps a link up no matter how late it is.
caught-by: --seeds 100 --from 3
edits:
  - file: packages/membership/src/core/links/link-detector.ts
    find: |
      if (nowMs - this.#answeredSentAtMs > this.#answerWithinMs) return 'nothing';
    replace: ''
