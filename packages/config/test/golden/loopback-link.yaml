# The second link has loopback addresses.
cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1, 127.0.0.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 127.0.0.2] }
fencing: unfenced
