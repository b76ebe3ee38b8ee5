---
- name: Compare the secrets in check mode
  ansible.builtin.copy:
    # The value is stored without its final newline.
    content: "{{ nyx_secrets[item] | string | regex_replace('\\r?\\n\\Z', '') }}"
    dest: /etc/nyx/secrets/{{ item }}
    owner: root
    mode: "0600"
  loop: "{{ nyx_secrets | list }}"
  register: nyx_secret_files
  diff: false
  no_log: true
  when: ansible_check_mode

- name: Set the secrets through one node
  when: not ansible_check_mode and inventory_hostname == nyx_members[0]
  block:
    - name: Set the secrets
      ansible.builtin.command:
        argv: [/usr/sbin/nyxctl, secret, set, --json, "{{ item }}"]
        stdin: "{{ nyx_secrets[item] | string }}"
        stdin_add_newline: false
      loop: "{{ nyx_secrets | list }}"
      register: nyx_secret
      changed_when: (nyx_secret.stdout | from_json).changed | default(false)
      no_log: true
  rescue:
    - name: Report why a secret was not set
      ansible.builtin.fail:
        msg: "{{ nyx_secret.results | default([]) | select('failed') | map(attribute='stderr', default='') | join(' ') or 'A secret could not be set.' }}"
