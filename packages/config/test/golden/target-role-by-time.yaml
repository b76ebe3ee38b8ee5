# `target-role` cannot vary with time.
cluster: nyx
nodes:
  nyx-primary:   { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }
fencing: unfenced
resources:
  res_nginx: { agent: ocf:heartbeat:nginx, when: { hours 8-17: { target-role: Stopped } } }
