description: A primary whose replica has stopped commits alone without storing that the replica is not current.
caught-by: --cluster --scenario databases --seeds 100 --from 1
edits:
  - file: packages/crm/src/member/databases/database-keeper.ts
    find: |
      } else if (step === 'alone') this.#store(view, { type: 'alone', data: facts.data }, actions);
    replace: |
      } else if (step === 'alone' && replica.isCurrent) {
        if (facts.isSynchronous) this.#give({ type: 'synchronize', isOn: false }, actions);
      } else if (step === 'alone') this.#store(view, { type: 'alone', data: facts.data }, actions);
