---
# Waits until the cluster reaches nyx_goal (see obstacles.j2), and leaves the last result in nyx_status.
- name: Wait for the cluster
  block:
    - name: Wait for {{ nyx_goal }}
      ansible.builtin.command: /usr/sbin/nyxctl status --json
      register: nyx_status
      until: lookup('ansible.builtin.template', 'obstacles.j2') | trim | length == 0
      retries: "{{ [1, nyx_wait_seconds | int // nyx_poll_seconds] | max }}"
      delay: "{{ nyx_poll_seconds }}"
      check_mode: false
      changed_when: false
      # The whole status would bury the reason.
      no_log: true
  rescue:
    - name: Stop, because the cluster is not ready
      ansible.builtin.fail:
        msg: >-
          Timed out waiting for {{ nyx_goal }}. {{ lookup('ansible.builtin.template', 'obstacles.j2').split() | join(' ') }}
          See: nyxctl status
