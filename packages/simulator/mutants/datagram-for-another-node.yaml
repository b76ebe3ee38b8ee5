description: A datagram encrypted for another node is accepted.
caught-by: --seeds 60 --from 8
edits:
  - file: packages/membership/src/core/links/admission.ts
    find: |
      header.recipient !== this.#options.self
    replace: |
      header.recipient === 0
