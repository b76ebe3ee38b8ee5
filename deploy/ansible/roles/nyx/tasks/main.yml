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

- name: Look for settings that are not in effect
  ansible.builtin.command: /usr/sbin/nyxctl status --json
  register: nyx_final_status
  check_mode: false
  changed_when: false
  # In check mode, Nyx may not be installed yet.
  failed_when: false
  no_log: true

# The operator chooses the time, because a restart can interrupt services.
- name: Report a restart that is due
  ansible.builtin.debug:
    msg: "{{ nyx_pending[0].summary }} {{ nyx_pending[0].nextStep.text }}"
  vars:
    nyx_view: "{{ nyx_final_status.stdout | from_json }}"
    nyx_pending: >-
      {{ nyx_view.verdict.problems | selectattr('code', 'eq', 'NYX_CLUSTER_SETTINGS_PENDING')
         | selectattr('nodes', 'contains', nyx_view.seenBy) | list }}
  when:
    - nyx_final_status.rc == 0
    - nyx_pending | length > 0
