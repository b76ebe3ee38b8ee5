---
# A node with stored state is never started here: an operator may have stopped it, or removed it from the cluster.
- name: Resume an interrupted setup or join
  ansible.builtin.systemd:
    name: nyxd
    enabled: true
    state: started
  when: not nyx_has_state

- name: Read the status of the node
  ansible.builtin.command: /usr/sbin/nyxctl status --json
  register: nyx_member_status
  until: nyx_member_status.rc != 0 or (nyx_member_status.stdout | from_json).manager.state in ['dc', 'member']
  retries: 20
  delay: "{{ nyx_poll_seconds }}"
  check_mode: false
  changed_when: false

- name: Require that all nodes belong to the same cluster
  ansible.builtin.assert:
    that:
      - nyx_views | map(attribute='cluster') | list is subset([nyx_cluster_name])
      - nyx_views | map(attribute='seenBy') | list is subset(nyx_views[0].nodes | map(attribute='name') | list)
    fail_msg: >-
      The hosts {{ nyx_members | join(', ') }} are not nodes of one cluster named {{ nyx_cluster_name }}.
      Compare nyxctl status on these hosts with the inventory and nyx_cluster_name.
    quiet: true
  vars:
    nyx_views: "{{ nyx_members | map('extract', hostvars, ['nyx_member_status', 'stdout']) | map('from_json') | list }}"
