# A group must be a multicast address.
cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1] }
transport: { multicast: { group: 10.0.1.255 } }
fencing: unfenced
