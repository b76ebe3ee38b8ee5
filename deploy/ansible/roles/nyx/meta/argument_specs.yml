---
argument_specs:
  main:
    short_description: Install Nyx, create or join the cluster, and apply its configuration
    options:
      nyx_protection:
        description: The protection against split brain with which a new cluster is created.
        type: str
        required: true
        choices: [fence-device, witness, none]
      nyx_group:
        description: The inventory group that contains all hosts of the cluster, and no others.
        type: str
        default: nyx
      nyx_cluster_name:
        description: The name of the cluster.
        type: str
        default: nyx
      nyx_package_file:
        description: The path of the Debian package on the control node.
        type: str
      nyx_package:
        description: Without nyx_package_file, the package to install from an APT repository, as nyx-cluster=VERSION.
        type: str
      nyx_node_name:
        description: The node name of a new host. The default is its short host name.
        type: str
      nyx_links:
        description: The address of a new host on each link, starting with link 0. By default, Nyx chooses the links.
        type: list
        elements: str
      nyx_join_address:
        description: The address at which new hosts reach this host. The default is one of its link addresses.
        type: str
      nyx_secrets:
        description: The value of each secret, by name.
        type: dict
      nyx_configuration:
        description: The text of the configuration. It may omit the keys cluster, nodes and witness. If empty, none is applied.
        type: str
      nyx_wait_seconds: &wait
        description: How long to wait for the cluster after each step, including the resynchronization of DRBD.
        type: int
        default: 600
  patch:
    short_description: Install the pending updates on one node and reboot it
    options:
      nyx_reboot_always:
        description: Reboot the node even if it has no pending updates.
        type: bool
        default: false
      nyx_reboot_seconds:
        description: How long to wait for the host to boot.
        type: int
        default: 900
      nyx_wait_seconds: *wait
