# Two nodes and a client on one machine: docs/guides/containers.md.

x-node: &node
  image: nyx
  build:
    context: ..
    dockerfile: deploy/containers/Dockerfile
    args: { BASE: "${BASE:-debian:13}" }
  init: true
  # Needed to add and remove addresses, to send gratuitous ARP, and for the ring's ports and real-time priority.
  cap_add: [NET_ADMIN, NET_RAW, NET_BIND_SERVICE, SYS_NICE, IPC_LOCK]
  # Clear /run at each start of the container, as a boot does.
  tmpfs: [/run]
  volumes: ["cluster:/etc/nyx/cluster:ro"]
  # A graceful shutdown waits for the resources to stop.
  stop_grace_period: 1m
  depends_on:
    secrets: { condition: service_completed_successfully }
    power: { condition: service_started }

# Use the locally built image; never pull an image of that name from a registry.
x-built: &built { image: nyx, pull_policy: never }

services:
  primary:
    <<: *node
    container_name: primary
    hostname: primary
    networks:
      service: { ipv4_address: 172.28.0.11 }
      link-0: { ipv4_address: 172.28.1.11 }
      link-1: { ipv4_address: 172.28.2.11 }
      power: { ipv4_address: 172.28.3.11 }

  secondary:
    <<: *node
    container_name: secondary
    hostname: secondary
    networks:
      service: { ipv4_address: 172.28.0.12 }
      link-0: { ipv4_address: 172.28.1.12 }
      link-1: { ipv4_address: 172.28.2.12 }
      power: { ipv4_address: 172.28.3.12 }

  client:
    <<: *built
    container_name: client
    init: true
    command: [ping, 172.28.0.100]
    depends_on: [primary]
    networks:
      service: { ipv4_address: 172.28.0.20 }

  # The fence device. It is the only container with access to Docker.
  power:
    <<: *built
    init: true
    command: [/usr/lib/nyx/bin/node, /usr/lib/nyx/containers/power.ts, primary, secondary]
    volumes: ["cluster:/etc/nyx/cluster:ro", "/var/run/docker.sock:/var/run/docker.sock"]
    depends_on:
      secrets: { condition: service_completed_successfully }
    networks:
      power: { ipv4_address: 172.28.3.2 }

  # Creates the cluster key and the fence device's certificate on the first start.
  secrets:
    <<: *built
    command: [/usr/lib/nyx/containers/secrets]
    volumes: ["cluster:/etc/nyx/cluster"]
    network_mode: none

networks:
  service: { ipam: { config: [{ subnet: 172.28.0.0/24 }] } }
  link-0: { internal: true, ipam: { config: [{ subnet: 172.28.1.0/24 }] } }
  link-1: { internal: true, ipam: { config: [{ subnet: 172.28.2.0/24 }] } }
  power: { internal: true, ipam: { config: [{ subnet: 172.28.3.0/24 }] } }

volumes:
  cluster:
