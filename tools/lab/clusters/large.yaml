# Five nodes and 40 resources with long names: groups, a clone, a promotable database, a pinned resource and a spare.
# Start it with: pnpm lab up --nodes 5 --config tools/lab/clusters/large.yaml
cluster: nyx-lab
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }
  nyx-3: { id: 3, links: [10.0.1.3, 10.77.1.3] }
  nyx-4: { id: 4, links: [10.0.1.4, 10.77.1.4] }
  nyx-5: { id: 5, links: [10.0.1.5, 10.77.1.5] }
key-file: /etc/nyx/cluster.key
timing: wide-area
fencing:
  power-nyx-primary: { agent: fence_nyx_lab, targets: [nyx-primary], parameters: { ip: /run/nyx-lab/power/socket } }
  power-nyx-secondary: { agent: fence_nyx_lab, targets: [nyx-secondary], parameters: { ip: /run/nyx-lab/power/socket } }
  power-nyx-3: { agent: fence_nyx_lab, targets: [nyx-3], parameters: { ip: /run/nyx-lab/power/socket } }
  power-nyx-4: { agent: fence_nyx_lab, targets: [nyx-4], parameters: { ip: /run/nyx-lab/power/socket } }
  power-nyx-5: { agent: fence_nyx_lab, targets: [nyx-5], parameters: { ip: /run/nyx-lab/power/socket } }
resources:
  customer-database:
    promotable: { instances: 3 }
    primitive: { agent: ocf:heartbeat:Stateful }
  customer-portal:
    group:
      res_filesystem:
        agent: ocf:heartbeat:Filesystem
        parameters: { device: /srv/nyx-lab/page, directory: /srv/nyx, fstype: none, options: bind }
      res_ip:
        agent: ocf:heartbeat:IPaddr2
        parameters: { ip: 192.168.2.235, cidr_netmask: 24, nic: enp2s0 }
      res_nginx:
        agent: ocf:heartbeat:nginx
        parameters: { configfile: /etc/nyx-lab/nginx.conf }
  accounting-and-invoicing-production:
    group:
      accounting-volume: { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
      accounting-address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.201, cidr_netmask: 24 } }
      accounting-backup-address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.202, cidr_netmask: 24 } }
      accounting-application-server: { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
  warehouse-management-osaka:
    group:
      warehouse-volume: { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
      warehouse-address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.203, cidr_netmask: 24 } }
      warehouse-scanner-address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.204, cidr_netmask: 24 } }
      warehouse-application-server: { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
  mail-gateway:
    group:
      mail-inbound-address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.205, cidr_netmask: 24 } }
      mail-outbound-address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.206, cidr_netmask: 24 } }
      mail-spam-filter: { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
      mail-transfer-agent: { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
  engineering-file-server:
    group:
      engineering-volume: { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
      engineering-nfs-address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.207, cidr_netmask: 24 } }
      engineering-smb-address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.208, cidr_netmask: 24 } }
      engineering-exports: { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
  directory-service:
    group:
      directory-ldap-address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.209, cidr_netmask: 24 } }
      directory-kerberos-address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.210, cidr_netmask: 24 } }
      directory-server: { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
  build-artifact-repository:
    group:
      artifacts-volume: { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
      artifacts-address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.211, cidr_netmask: 24 } }
      artifacts-server: { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
  print-service:
    group:
      print-address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.212, cidr_netmask: 24 } }
      print-legacy-address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.213, cidr_netmask: 24 } }
      print-spooler: { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
  intranet-wiki:
    group:
      wiki-address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.214, cidr_netmask: 24 } }
      wiki-search-address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.215, cidr_netmask: 24 } }
      wiki-server: { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
  name-service:
    group:
      dns-internal-address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.216, cidr_netmask: 24 } }
      dns-external-address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.217, cidr_netmask: 24 } }
      dns-resolver: { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
  log-forwarder:
    clone: {}
    primitive: { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
  license-server: { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
  nightly-sales-report-generator-for-all-regional-offices:
    { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
  backup-scheduler: { agent: ocf:heartbeat:Dummy, operations: { monitor: [{ interval: 120s }] } }
  spare-application-server: { agent: ocf:heartbeat:Dummy, target-role: Stopped }
constraints:
  - { order: [promote customer-database, customer-portal] }
  - { locate: customer-database, avoid: nyx-primary, score: must }
  - { locate: customer-database, avoid: nyx-5, score: must }
  - { locate: customer-portal, prefer: nyx-primary }
  - { locate: license-server, avoid: node != nyx-5, score: must }
  - { locate: mail-gateway, prefer: nyx-4 }
  - { locate: warehouse-management-osaka, prefer: nyx-3 }
  - { colocate: backup-scheduler, with: engineering-file-server }
  - { order: [engineering-file-server, backup-scheduler] }
  - { order: [directory-service, intranet-wiki] }
defaults: { stickiness: 100, migration-threshold: 3 }
