---
- name: Require that one node is patched at a time
  ansible.builtin.assert:
    that: ansible_play_batch | length == 1
    fail_msg: "The play would reboot several nodes at once. Set serial: 1."
    quiet: true

- name: Update the package lists
  ansible.builtin.apt:
    update_cache: true
  changed_when: false

- name: Look for updates
  ansible.builtin.apt:
    upgrade: safe
    force_apt_get: true
  check_mode: true
  register: nyx_updates

- name: Look for a pending reboot
  ansible.builtin.stat:
    path: /run/reboot-required
  register: nyx_reboot_flag
  changed_when: nyx_reboot_flag.stat.exists or nyx_reboot_always | bool

- name: Patch a node that is out of date # noqa: no-handler
  when: nyx_updates.changed or nyx_reboot_flag.changed
  block:
    - name: Require redundancy
      ansible.builtin.import_tasks: wait.yml
      vars:
        nyx_goal: redundancy

    - name: Record the status before the reboot
      ansible.builtin.set_fact:
        nyx_before: "{{ nyx_status.stdout | from_json }}"

    - name: Update and reboot the node
      ansible.builtin.include_tasks: reboot.yml
      vars:
        nyx_baseline: "{{ nyx_before }}"
        nyx_was_in_standby: "{{ (nyx_before.nodes | selectattr('name', 'eq', nyx_before.seenBy) | first).standby }}"
      when: not ansible_check_mode
