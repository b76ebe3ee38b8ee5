# The condition of a parameter override names an unknown node.
cluster: nyx
nodes:
  nyx-primary:   { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }
fencing: unfenced
resources:
  res_nginx: { agent: ocf:heartbeat:nginx, parameters-on: { node = nyx-primry or hours 9-17: { port: 8080 } } }
