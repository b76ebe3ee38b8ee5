---
# There is no default, so that a new release in the repository does not upgrade the cluster unasked.
- name: Require a source of the package
  ansible.builtin.assert:
    that: nyx_package_file | length > 0 or nyx_package is match('nyx-cluster(=|$)')
    fail_msg: The package is not specified. Set nyx_package_file, or set nyx_package to nyx-cluster=VERSION.
    quiet: true

# These tasks run apt-get, because the apt module resolves the dependencies of a package file differently from APT.
- name: Copy the package
  ansible.builtin.copy:
    src: "{{ nyx_package_file }}"
    dest: "{{ nyx_package_copy }}"
    mode: "0644"
  register: nyx_copy
  when: nyx_package_file | length > 0

- name: Update the package lists # noqa: command-instead-of-module no-handler
  ansible.builtin.command: apt-get update
  changed_when: false
  when: nyx_copy is changed or nyx_copy is skipped or not nyx_has_state

- name: Check whether the package is current
  ansible.builtin.command:
    argv: "{{ nyx_apt_install + ['--simulate'] }}"
  register: nyx_simulation
  check_mode: false
  changed_when: nyx_simulation.stdout is search('(?m)^(Inst|Conf) nyx-cluster ')
  when: not (ansible_check_mode and nyx_copy is changed)

- name: Install or upgrade the package
  when: nyx_simulation.changed and not ansible_check_mode
  block:
    - name: Install the package on a new host
      ansible.builtin.import_tasks: install.yml
      when: not nyx_has_state

    # The keyword throttle would neither wait for the cluster between two nodes nor stop at the first failure.
    - name: Upgrade one node at a time
      ansible.builtin.include_tasks: upgrade.yml
      loop: "{{ ansible_play_batch }}"
      loop_control:
        loop_var: nyx_turn
      when: nyx_has_state and nyx_turn == inventory_hostname
