description: Group members are not notified when a client joins the group on another node.
caught-by: --seeds 100 --from 1
edits:
  - file: packages/membership/src/core/groups/groups.ts
    find: |
      this.#announce('regular', group, [{ ...member, reason: 'join' }], [], null)
    replace: |
      if (sender === this.#self) this.#announce('regular', group, [{ ...member, reason: 'join' }], [], null)
