# The cluster of docker-compose.yml: docs/guides/containers.md.
cluster: containers
nodes:
  primary:   { id: 1, links: [172.28.1.11, 172.28.2.11] }
  secondary: { id: 2, links: [172.28.1.12, 172.28.2.12] }
key-file: /etc/nyx/cluster.key
fencing:
  # On a separate network, so that a node can still be fenced when its links are down.
  power:
    agent: fence_docker
    targets: [primary, secondary]
    parameters:
      ip: 172.28.3.2
      ipport: "2376"
      api_version: "1.40"
      shell_timeout: "20"
      tlscert: /etc/nyx/cluster/power.pem
      tlskey: /etc/nyx/cluster/power.key
      tlscacert: /etc/nyx/cluster/power.pem
resources:
  web:
    group:
      address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 172.28.0.100, cidr_netmask: "24" } }
      nginx:   { agent: ocf:heartbeat:nginx, operations: { monitor: { interval: 5s } } }
