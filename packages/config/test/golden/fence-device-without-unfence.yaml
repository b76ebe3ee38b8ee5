# A fabric fence device is missing `unfence`.
cluster: nyx
nodes:
  nyx-primary:   { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }
fencing:
  disk: { agent: fence_scsi, targets: [nyx-primary, nyx-secondary], parameters: { devices: /dev/sdc } }
resources:
  web: { agent: ocf:heartbeat:nginx }
