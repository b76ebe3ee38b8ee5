---
- name: Install and configure the Nyx cluster
  hosts: "{{ nyx_group | default('nyx') }}"
  become: true
  gather_facts: false
  roles:
    - nyx
