# Cluster configuration imported from Pacemaker by "nyxctl import".
# Read the import report, then check this file on every node: nyxctl config check nyx.yaml
# INCOMPLETE: everything that the report lists under "Blocking" is missing from this file.

cluster: office
nodes:
  alpha: { id: 1, links: [ 10.0.1.1, 10.77.1.1 ] }
  beta: { id: 2, links: [ 10.0.1.2, 10.77.1.2 ] }
# Nyx does not use Corosync's ports. In the firewall, open this UDP port, and the next one for each further link.
ring-port: 290
key-file: /etc/nyx/cluster.key
timing: { profile: default, suspicion-timeout: 3s, token-timeout: 3s, consensus-timeout: 3600ms }
quorum: { two-node: true, wait-for-all: true }
fencing:
  fence-alpha:
    agent: fence_ipmilan
    targets: [ alpha ]
    parameters: { ip: 10.0.9.1, username: nyx, password: { secret: fence-alpha-password } }
    action: reboot
  fence-beta:
    agent: fence_ipmilan
    targets: [ beta ]
    parameters: { ip: 10.0.9.2, username: nyx, password: { secret: fence-beta-password } }
    action: reboot
resources:
  # DRBD's handlers crm-fence-peer.sh, crm-fence-peer.9.sh, crm-unfence-peer.sh, crm-unfence-peer.9.sh, stonith_admin-fence-peer.sh call Pacemaker and must be replaced. Once Nyx manages the volume, set fence-peer to "/run/nyx/programs/drbd-fence-peer NAME" on every node, remove the unfence handler, and run `drbdadm adjust NAME`. In both places, NAME is the name of the DRBD resource (the parameter drbd_resource, such as r0). `nyxctl doctor` finds them.
  disk:
    promotable: { interleave: false, notify: true }
    primitive:
      agent: ocf:linbit:drbd
      parameters: { drbd_resource: r0 }
      operations: { monitor: [ { interval: 29s, role: Promoted }, { interval: 31s, role: Unpromoted } ] }
  site:
    group:
      # Not monitored, as in Pacemaker. Remove `monitor: []` to use the agent's recommended monitors.
      files:
        agent: ocf:heartbeat:Filesystem
        parameters: { device: /dev/drbd0, directory: /srv/site, fstype: ext4 }
        operations: { monitor: [] }
      address:
        agent: ocf:heartbeat:IPaddr2
        parameters: { ip: 192.0.2.10 }
        parameters-on: { model = old: { nic: eth0 } }
        operations: { monitor: { interval: 10s, timeout: 20s } }
constraints:
  - { locate: site, avoid: pingd < 1 or not defined pingd, score: must }
  - { locate: site, prefer: defined speed, score-attribute: speed }
  - { locate: promoted disk, prefer: alpha }
  - { colocate: site, with: promoted disk, influence: false }
  - { order: [ promote disk, site ] }
# Assumed by the import. The time rules keep their hours only if the Pacemaker hosts use this zone.
time-zone: UTC
options: { fencing-grace-period: 6600ms }
defaults:
  migration-threshold: never
  failure-timeout: never
  when: { hours 22- and weekdays 6: { stickiness: 0 } }
  operation-timeout: 20s
alerts:
  log-events:
    to: ocf
    program: /etc/pacemaker/alert_file.sh
    user: hacluster
    recipients: [ /var/log/alerts.log, /srv/alerts.log ]
    events: [ fencing-succeeded, fencing-failed, node-joined, node-lost, node-left ]
    timeout: 30s
  pager:
    to: ocf
    program: /etc/pacemaker/alert_pager.sh
    user: hacluster
    recipients: [ ops-day ]
    parameters: { service: ops, api_token: { secret: pager-api_token } }
    timeout: 30s
  pager-night:
    to: ocf
    program: /etc/pacemaker/alert_pager.sh
    user: hacluster
    recipients: [ ops-night ]
    parameters: { service: ops-night, api_token: { secret: pager-night-api_token } }
    timeout: 1min
