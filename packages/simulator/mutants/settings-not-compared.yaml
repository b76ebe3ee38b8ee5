description: Nodes with different local settings are admitted to the ring.
caught-by: --seeds 150 --from 49
edits:
  - file: packages/membership/src/core/protection/handshake.ts
    find: |
      if (!isSame(hello.settingsDigest, this.#options.settingsDigest)) return { type: 'settings-differ' };
    replace: ''
