# Two nodes, a web server on a floating address, and a message to the chat whenever it moves.
#
# Copy this file to /etc/nyx/nyx.yaml on both nodes and adapt names and addresses. It founds the cluster at the
# first start; afterwards `nyxctl config show` prints what is in force and `nyxctl config apply FILE` changes it.

cluster: nyx

# One address for each link, the first link first. Each link shall be a network of its own.
nodes:
  nyx-primary:   { id: 1, links: [12.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [12.0.1.2, 10.77.1.2] }

# Made once by `nyxctl keygen` and copied to the other node, mode 0600.
key: /etc/nyx/cluster.key

# fast, default or wide-area.
timing: default

# With two nodes no majority can be left, so each waits for the other at its first start, and fencing decides later.
quorum: { two-node: true }

# A node that is lost is switched off before its service starts elsewhere. Without this section nothing is taken
# over from a lost node. { secret: bmc } is the text of /etc/nyx/secrets/bmc, mode 0600.
fencing:
  power-primary:
    agent: fence_ipmilan
    targets: [nyx-primary]
    parameters: { ip: 10.0.9.1, username: nyx, password: { secret: bmc }, lanplus: "1" }
  power-secondary:
    agent: fence_ipmilan
    targets: [nyx-secondary]
    parameters: { ip: 10.0.9.2, username: nyx, password: { secret: bmc }, lanplus: "1" }

# A group starts in this order, on one node, and stops in reverse.
resources:
  nyx-service:
    group:
      res_filesystem:
        agent: ocf:heartbeat:Filesystem
        parameters: { device: /srv/page, directory: /srv/nyx, fstype: none, options: bind }
        operations: { monitor: [{ interval: 20s }] }
      res_ip:
        agent: ocf:heartbeat:IPaddr2
        parameters: { ip: 192.168.2.235, cidr_netmask: "24", nic: enp2s0 }
        operations: { monitor: [{ interval: 10s }] }
      res_nginx:
        agent: ocf:heartbeat:nginx
        parameters: { configfile: /etc/nginx/nginx.conf }
        operations: { monitor: [{ interval: 10s }] }
      # A chat that cannot be reached does not keep the service down.
      res_mattermost:
        agent: ocf:nyx:Mattermost
        parameters: { webhook: { secret: mattermost } }

# Stickiness keeps the service where it is when the other node comes back.
defaults: { stickiness: 100, migration-threshold: 3 }

alerts:
  chat: { to: mattermost, webhook: { secret: mattermost } }
