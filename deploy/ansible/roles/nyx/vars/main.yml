---
nyx_poll_seconds: 3
nyx_package_copy: /var/cache/nyx-cluster.deb
nyx_apt_install:
  - apt-get
  - install
  - --yes
  - --no-remove
  - --option=DPkg::Lock::Timeout=120
  - --option=DPkg::Options::=--force-confold
  - "{{ nyx_package_copy if nyx_package_file else nyx_package }}"
nyx_node_options: >-
  {{ nyx_links | map('regex_replace', '^', '--link=') | list + (['--name=' ~ nyx_node_name] if nyx_node_name else []) }}
# Matches a top-level section of a configuration, after its key.
nyx_section_pattern: ':.*(?:(?:\n *(?:#.*)?)*\n(?: +[^ #\n]|[}]).*)*'

# The hosts of the cluster that are unreachable, have failed, or are excluded by --limit or serial.
nyx_absent_hosts: "{{ groups[nyx_group] | reject('in', ansible_play_batch) | list }}"
nyx_members: >-
  {{ ansible_play_batch | map('extract', hostvars) | selectattr('nyx_is_member') | map(attribute='inventory_hostname') | list }}
