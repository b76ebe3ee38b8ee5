description: A heartbeat keeps a link up even if it does not echo this node's heartbeat.
caught-by: --seeds 60 --from 2
edits:
  - file: packages/membership/src/core/links/link-detector.ts
    find: |
      !echoesUs || echo <= this.#echoedSeq || echo > this.#seq
    replace: |
      echo > this.#seq
  - file: packages/membership/src/core/links/link-detector.ts
    find: |
      if (this.#seq - echo >= SENT_REMEMBERED) return 'nothing';
    replace: ''
  - file: packages/membership/src/core/links/link-detector.ts
    find: |
      if (nowMs - this.#answeredSentAtMs > this.#answerWithinMs) return 'nothing';
    replace: ''
