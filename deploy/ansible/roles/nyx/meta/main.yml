---
galaxy_info:
  role_name: nyx
  namespace: nyx
  author: The Nyx authors
  description: Install, configure and patch a Nyx high-availability cluster
  license: Apache-2.0
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [all]
dependencies: []
