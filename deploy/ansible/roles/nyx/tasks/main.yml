---
- name: Require that the play contains only hosts of one cluster
  ansible.builtin.assert:
    that: inventory_hostname in groups[nyx_group] | default([]) and ansible_play_batch is subset(groups[nyx_group])
    fail_msg: The play has hosts outside the group {{ nyx_group }}. Use one play per cluster, and set nyx_group.
    quiet: true

- name: Look for the files of a node
  ansible.builtin.stat:
    path: "{{ item }}"
    get_checksum: false
    get_mime: false
    get_attributes: false
  loop: [/etc/nyx/nyx.yaml, /var/lib/nyx/manager/state.log]
  register: nyx_files

- name: Record whether the host belongs to a cluster
  ansible.builtin.set_fact:
    nyx_is_member: "{{ nyx_files.results[0].stat.exists or nyx_files.results[1].stat.exists }}"
    nyx_has_state: "{{ nyx_files.results[1].stat.exists }}"
    nyx_is_upgrading: false

- name: Install the package
  ansible.builtin.import_tasks: package.yml

- name: Check the existing nodes
  ansible.builtin.include_tasks: members.yml
  when: nyx_is_member

- name: Create the cluster
  ansible.builtin.include_tasks: create.yml
  when: nyx_members | length == 0

- name: Join the cluster
  ansible.builtin.include_tasks: join.yml
  when: not nyx_is_member

- name: Set the secrets
  ansible.builtin.import_tasks: secrets.yml

- name: Apply the configuration
  ansible.builtin.include_tasks: configure.yml
  when: nyx_configuration | length > 0 and inventory_hostname == nyx_members[0]
