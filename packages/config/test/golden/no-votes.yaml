# No node has a vote, so the cluster could never be quorate.
cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1], votes: 0 }
  nyx-secondary: { id: 2, links: [10.0.1.2], votes: 0 }
fencing: unfenced
