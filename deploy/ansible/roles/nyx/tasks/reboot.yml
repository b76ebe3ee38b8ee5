---
# After a failure, the node stays in standby: a half-patched host must not receive services.
- name: Put the node in standby
  ansible.builtin.command: /usr/sbin/nyxctl standby {{ nyx_before.seenBy }} --reason "patching with Ansible" --timeout {{ nyx_wait_seconds }}s
  changed_when: true
  when: not nyx_was_in_standby

- name: Wait until the services run on other nodes
  ansible.builtin.import_tasks: wait.yml
  vars:
    nyx_goal: evacuation

- name: Record the pending reboot, in case this run is interrupted
  ansible.builtin.file:
    path: /run/reboot-required
    state: touch
    mode: "0644"

- name: Install the updates
  ansible.builtin.apt:
    upgrade: safe
    force_apt_get: true

# Another node may have failed during the updates, and the cluster may now need this node's vote.
- name: Require that all nodes are still present
  ansible.builtin.import_tasks: wait.yml
  vars:
    nyx_goal: evacuation

- name: Reboot
  ansible.builtin.reboot:
    reboot_timeout: "{{ nyx_reboot_seconds }}"

- name: Wait until the node has rejoined
  ansible.builtin.import_tasks: wait.yml
  vars:
    nyx_goal: membership

- name: End the standby
  ansible.builtin.command: /usr/sbin/nyxctl unstandby {{ nyx_before.seenBy }} --reason "patched with Ansible" --timeout {{ nyx_wait_seconds }}s
  changed_when: true
  when: not nyx_was_in_standby

- name: Wait until redundancy has returned
  ansible.builtin.import_tasks: wait.yml
  vars:
    nyx_goal: redundancy
