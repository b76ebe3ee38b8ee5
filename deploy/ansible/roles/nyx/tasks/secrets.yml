---
- name: Create the directory of the secrets
  ansible.builtin.file:
    path: /etc/nyx/secrets
    state: directory
    owner: root
    mode: "0700"
  when: nyx_secrets | length > 0

- name: Write the secrets
  ansible.builtin.copy:
    content: "{{ nyx_secrets[item] | string }}"
    dest: /etc/nyx/secrets/{{ item }}
    owner: root
    mode: "0600"
  loop: "{{ nyx_secrets | list }}"
  register: nyx_secret_files
  diff: false
  no_log: true
