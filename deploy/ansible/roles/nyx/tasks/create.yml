---
# A second cluster would start the same services as the first. Only a look at every host proves that there is none.
- name: Require that no host of the cluster is missing
  ansible.builtin.assert:
    that: nyx_absent_hosts | length == 0
    fail_msg: >-
      Refusing to create a cluster, because one may already exist on {{ nyx_absent_hosts | join(', ') }}.
      Run the play on all hosts, or include a working node.
    quiet: true

- name: Create the cluster on the first host
  when: inventory_hostname == groups[nyx_group][0]
  block:
    - name: Create the cluster
      ansible.builtin.command:
        argv: "{{ ['/usr/sbin/nyxctl', 'setup', nyx_cluster_name, '--protection', nyx_protection] + nyx_node_options }}"
        creates: /etc/nyx/nyx.yaml

    # A restart costs nothing yet, and the other hosts then join with these settings.
    - name: Put the timing and the link policy into effect
      ansible.builtin.shell:
        cmd: |
          set -e -o pipefail
          {
            /usr/sbin/nyxctl config show
            cat
          } | /usr/sbin/nyxctl config apply --reason Ansible -
          /usr/sbin/nyxctl config show --output /etc/nyx/nyx.yaml
          systemctl restart nyxd
          /usr/sbin/nyxctl setup --timeout {{ nyx_wait_seconds }}s # Only waits until the node is ready.
        stdin: "{{ nyx_ring_sections | join('\n') }}"
        executable: /bin/bash
      vars:
        nyx_ring_sections: "{{ nyx_configuration | regex_findall('(?m)^(?:timing|link-policy)' ~ nyx_section_pattern) }}"
      changed_when: true
      when: nyx_ring_sections | length > 0

    - name: Record that the host is a node
      ansible.builtin.set_fact:
        nyx_is_member: true
