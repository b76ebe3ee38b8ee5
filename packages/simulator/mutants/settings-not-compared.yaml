description: Nodes with other local settings are let in.
caught-by: --seeds 150 --from 49
edits:
  - file: packages/membership/src/core/protection/handshake.ts
    find: |
      if (!isSame(hello.settingsDigest, this.#options.settingsDigest)) return { type: 'settings-differ' };
    replace: ''
