# The shape of the reference deployment. Lab nodes have no DRBD, so another promotable agent takes its place.
# Start it with: pnpm lab up --config tools/lab/clusters/reference.yaml
cluster: nyx-lab
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }
key-file: /etc/nyx/cluster.key
timing: wide-area
quorum: { two-node: true }
fencing:
  power-nyx-primary: { agent: fence_nyx_lab, targets: [nyx-primary], parameters: { ip: /run/nyx-lab/power/socket } }
  power-nyx-secondary: { agent: fence_nyx_lab, targets: [nyx-secondary], parameters: { ip: /run/nyx-lab/power/socket } }
resources:
  nyx-data:
    promotable: {}
    primitive: { agent: ocf:heartbeat:Stateful }
  nyx-service:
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
      res_mattermost:
        agent: ocf:nyx:Mattermost
        parameters: { webhook: { secret: mattermost } }
constraints:
  - { colocate: nyx-service, with: promoted nyx-data }
  - { order: [promote nyx-data, nyx-service] }
defaults: { stickiness: 100, migration-threshold: 3 }
