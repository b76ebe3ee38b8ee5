# The watchdog would reset members while a new membership is forming.
cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2] }
fencing: unfenced
timing: { suspicion-timeout: 2s }
watchdog: { timeout: 4s }
