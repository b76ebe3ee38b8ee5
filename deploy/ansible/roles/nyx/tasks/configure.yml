---
- name: Report that the configuration is not applied
  ansible.builtin.debug:
    msg: >-
      The configuration is not applied, because {{ nyx_absent_hosts | join(', ') }} may lack its secrets.
      Run the play on all hosts.
  when: nyx_absent_hosts | length > 0

- name: Apply the configuration through one node
  when:
    - nyx_absent_hosts | length == 0
    # In check mode, the configuration may refer to nodes and secrets that do not exist yet.
    - not ansible_check_mode or (nyx_has_state and nyx_members == ansible_play_batch and nyx_secret_files is not changed)
  block:
    - name: Read the current configuration
      ansible.builtin.command: /usr/sbin/nyxctl config show
      register: nyx_current
      check_mode: false
      changed_when: false
      no_log: true

    - name: Plan the change
      ansible.builtin.command:
        cmd: /usr/sbin/nyxctl config plan --redact -
        stdin: "{{ lookup('ansible.builtin.template', 'configuration.j2') | trim }}"
      register: nyx_plan
      check_mode: false
      changed_when: false
      # The input may contain passwords. The output does not.
      no_log: true
      when: ansible_check_mode or ansible_diff_mode

    - name: Show the plan
      ansible.builtin.debug:
        var: nyx_plan.stdout_lines
      when: nyx_plan is not skipped

    - name: Apply the configuration
      ansible.builtin.command:
        cmd: /usr/sbin/nyxctl config {{ 'plan' if ansible_check_mode else nyx_apply }} --json -
        stdin: "{{ lookup('ansible.builtin.template', 'configuration.j2') | trim }}"
      vars:
        nyx_apply: apply --reason Ansible --timeout {{ nyx_wait_seconds }}s
      register: nyx_applied
      check_mode: false
      changed_when: (nyx_applied.stdout | from_json).changed | default(false)
      no_log: true
  rescue:
    - name: Report the error in the configuration
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.stderr | default('The configuration is invalid, or its resources did not start. See: nyxctl status', true) }}"
