---
- name: Install Nyx
  ansible.builtin.command:
    argv: "{{ nyx_apt_install }}"
  environment:
    DEBIAN_FRONTEND: noninteractive
  changed_when: true
