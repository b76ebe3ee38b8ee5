---
- name: Require a node that can invite this host
  ansible.builtin.assert:
    that: nyx_members | length > 0
    fail_msg: No node of the cluster is available. Fix the errors of the other hosts and run the play again.
    quiet: true

- name: Report the join in check mode
  ansible.builtin.debug:
    msg: The host would join through {{ nyx_members[0] }}.
  changed_when: true
  when: ansible_check_mode

- name: Join with an invitation
  when: not ansible_check_mode
  vars:
    nyx_invitation: "{{ nyx_invite.stdout | from_json }}"
    # These errors pass by themselves shortly after a node has started or joined.
    nyx_transient_errors: NYX_API_LISTENER_DOWN|NYX_CLUSTER_NOT_READY|NYX_CLUSTER_FILE_DIFFERS
  block:
    - name: Create an invitation
      ansible.builtin.command: /usr/sbin/nyxctl invitation create --json
      delegate_to: "{{ nyx_members[0] }}"
      register: nyx_invite
      until: nyx_invite.stdout is not search(nyx_transient_errors)
      retries: 20
      delay: "{{ nyx_poll_seconds }}"
      throttle: 1
      changed_when: true
      no_log: true

    - name: Join the cluster
      ansible.builtin.command:
        argv: "{{ ['/usr/sbin/nyxctl', 'join', '--json', nyx_address] + nyx_node_options }}"
        stdin: "{{ nyx_invitation.invitation }}"
      vars:
        nyx_address: "{{ hostvars[nyx_members[0]].nyx_join_address | default(nyx_join_address) or nyx_invitation.address }}"
      register: nyx_join
      until: nyx_join.stdout is not search(nyx_transient_errors)
      retries: 5
      delay: "{{ nyx_poll_seconds }}"
      throttle: 1
      changed_when: nyx_join.rc == 0
      no_log: true
  rescue:
    - name: Report why the host could not join
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.stderr | default(ansible_failed_result.msg) }}"
  always:
    - name: Withdraw the invitation
      ansible.builtin.command: /usr/sbin/nyxctl invitation remove {{ nyx_invitation.id }}
      delegate_to: "{{ nyx_members[0] }}"
      throttle: 1
      changed_when: true
      when: nyx_invite.rc | default(1) == 0
