# Example: two nodes, a web server on a floating IP address, and a chat message whenever the service moves.
#
# Copy this file to /etc/nyx/nyx.yaml on both nodes, and adapt the names and addresses. The first start of nyxd creates
# the cluster from it. After that, use `nyxctl config show` and `nyxctl config apply FILE`.

cluster: nyx

# One address for each heartbeat link, starting with link 0. Use a separate network for each link.
nodes:
  nyx-primary:   { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }

# The UDP port of link 0. Each further link uses the next port.
ring-port: 290

# Create the key once with `nyxctl key generate`, and copy it to the other node with mode 0600.
key-file: /etc/nyx/cluster.key

# fast, default, wide-area or vm.
timing: default

# One of two nodes is no majority. Each node waits for the other at startup; after that, fencing decides which continues.
quorum: { two-node: true }

# A lost node is powered off before its service starts on the other node. Without fencing there is no failover.
# { secret: bmc } is the value that you store with: nyxctl secret set bmc
fencing:
  power-primary:
    agent: fence_ipmilan
    targets: [nyx-primary]
    parameters: { ip: 10.0.9.1, username: nyx, password: { secret: bmc }, lanplus: "1", cipher: "3" }
  power-secondary:
    agent: fence_ipmilan
    targets: [nyx-secondary]
    parameters: { ip: 10.0.9.2, username: nyx, password: { secret: bmc }, lanplus: "1", cipher: "3" }

# The members of a group run on one node, start in this order and stop in reverse order.
resources:
  nyx-service:
    # Each node requests this URL as a client would. The status and the alerts use the result.
    clients: http://192.168.2.235/
    group:
      res_filesystem:
        agent: ocf:heartbeat:Filesystem
        parameters: { device: /srv/page, directory: /srv/nyx, fstype: none, options: bind }
        operations: { monitor: [{ interval: 20s }] }
      res_ip:
        agent: ocf:heartbeat:IPaddr2
        parameters: { ip: 192.168.2.235, cidr_netmask: "24", nic: enp2s0 }
        operations: { monitor: [{ interval: 10s }] }
      # The monitor requests a page, so a hung nginx is restarted. Install curl for it.
      # nginx must serve that page itself, not through a backend: server { listen 127.0.0.1:8079; return 200 ok; }
      res_nginx:
        agent: ocf:heartbeat:nginx
        parameters: { configfile: /etc/nginx/nginx.conf, status10url: "http://127.0.0.1:8079/", status10regex: . }
        operations: { monitor: [{ interval: 10s, timeout: 10s, check-level: 10 }] }
      # The service starts even if the chat server is unreachable.
      res_mattermost:
        agent: ocf:nyx:Mattermost
        parameters: { webhook: { secret: mattermost } }

# Stickiness keeps the service where it is when the other node comes back.
defaults: { stickiness: 100, migration-threshold: 3 }

alerts:
  chat: { to: mattermost, webhook: { secret: mattermost } }
