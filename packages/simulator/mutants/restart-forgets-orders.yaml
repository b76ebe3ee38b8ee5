description: A restarted manager does not report its predecessor's fencing orders.
caught-by: --script packages/simulator/test/clusters/order-outlives-all-managers.txt
edits:
  - file: packages/crm/src/member/checkpoint/checkpoint.ts
    find: |
      fenceAgents.inherit(this.#inherited.orders,
    replace: |
      fenceAgents.inherit([],
