---
- name: Record that the upgrade has begun
  ansible.builtin.set_fact:
    nyx_is_upgrading: true

- name: Require that the previous upgrades have succeeded
  ansible.builtin.assert:
    that: nyx_unfinished | length == 0
    fail_msg: The upgrade of {{ nyx_unfinished | join(', ') }} has not finished. Repair the cluster and run the play again.
    quiet: true
  vars:
    nyx_unfinished: >-
      {{ groups[nyx_group] | reject('eq', inventory_hostname) | map('extract', hostvars)
         | selectattr('nyx_is_upgrading', 'defined') | selectattr('nyx_is_upgrading', 'true')
         | map(attribute='inventory_hostname') | list }}

- name: Wait for all nodes
  ansible.builtin.import_tasks: wait.yml
  vars:
    nyx_goal: membership

# An upgrade moves no resources, so a cluster without redundancy may be upgraded too.
- name: Record the state to which the cluster must return
  ansible.builtin.set_fact:
    nyx_was_redundant: "{{ lookup('ansible.builtin.template', 'obstacles.j2') | trim | length == 0 }}"
  vars:
    nyx_goal: redundancy

- name: Upgrade the package
  ansible.builtin.import_tasks: install.yml

- name: Wait for the upgraded node
  ansible.builtin.import_tasks: wait.yml
  vars:
    nyx_goal: "{{ 'redundancy' if nyx_was_redundant else 'membership' }}"

- name: Record that the upgrade has succeeded
  ansible.builtin.set_fact:
    nyx_is_upgrading: false
