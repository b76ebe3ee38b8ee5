# A location constraint has both `avoid` and `score-attribute`.
cluster: nyx
nodes:
  nyx-primary:   { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }
fencing: unfenced
resources:
  res_nginx: { agent: ocf:heartbeat:nginx }
constraints:
  - { locate: res_nginx, avoid: defined speed, score-attribute: speed }
