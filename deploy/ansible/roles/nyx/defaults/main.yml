---
# The variables are described in meta/argument_specs.yml.
nyx_group: nyx
nyx_cluster_name: nyx
nyx_package: ""
nyx_package_file: ""
nyx_node_name: ""
nyx_links: []
nyx_join_address: ""
nyx_secrets: {}
nyx_configuration: ""
nyx_wait_seconds: 600
nyx_reboot_always: false
nyx_reboot_seconds: 900
