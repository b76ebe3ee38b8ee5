---
- name: Patch and reboot the Nyx nodes one at a time
  hosts: "{{ nyx_group | default('nyx') }}"
  become: true
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Patch the node
      ansible.builtin.import_role:
        name: nyx
        tasks_from: patch
