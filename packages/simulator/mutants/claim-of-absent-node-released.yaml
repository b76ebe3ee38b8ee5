description: A node releases the promotion claim of a peer that is no longer a member, and is promoted with stale data.
caught-by: --cluster --scenario drbd --seeds 100 --from 59
edits:
  - file: packages/crm/src/member/claim-review.ts
    find: |
      if (copy.peerDisk === 'UpToDate') {
    replace: |
      if (state.nodes.some((node) => node.name === claimant && !isMember(node)))
        return { command: { type: 'release-promotion', resource }, thaws: false };
      if (copy.peerDisk === 'UpToDate') {
