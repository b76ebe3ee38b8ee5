# Alerts for Prometheus over the metrics of Nyx: rule_files: [nyx-alerts.yaml]. Each cluster is a job of its own.
# Nodes are believed by the worst that one of them says, because a dead or cut off node says nothing or what was.
groups:
  - name: nyx
    rules:
      - alert: NyxServiceDown
        expr: max by (job, service) (nyx_service_down) == 1
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.service }} of {{ $labels.job }} is down"
          description: "It should run and is known not to. On any node: nyxctl status, and nyxctl why {{ $labels.service }}"

      - alert: NyxQuorumLost
        expr: min by (job, instance) (nyx_quorate) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has no quorum"
          description: "It may start nothing until enough nodes answer. If the others are off for certain: nyxctl recover"

      - alert: NyxNodeLost
        expr: max by (job, node) (nyx_node_state{state=~"lost|fencing|fenced"} and on (job, instance) nyx_quorate == 1) == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.job }} is gone"
          description: "It stopped answering, and others go on without it. On another node: nyxctl status, and nyxctl events"

      - alert: NyxRedundancyLost
        expr: max by (job, node) (nyx_takeover_missing) == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Nobody could take over from {{ $labels.node }}"
          description: "If it died now, a service of {{ $labels.job }} would be down. On any node: nyxctl status says why"

      - alert: NyxFenceDeviceFailing
        expr: min by (job, device) (nyx_fencing_device_up) == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The fence device {{ $labels.device }} is failing"
          description: "A node that dies might not be isolated through it, and then nothing of it is taken over. On any node: nyxctl doctor"

      - alert: NyxUnfenced
        expr: min by (job) (nyx_fencing_enabled) == 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.job }} runs without fencing"
          description: "A node that is only cut off is taken for dead, and a service may run twice. See: nyxctl fence add --help"

      - alert: NyxLinkDown
        expr: |
          min by (job, peer, link) (
            nyx_link_up
            and on (job, instance, peer)
            label_replace(nyx_node_state{state=~"online|standby"} == 1, "peer", "$1", "node", "(.*)")
          ) == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Link {{ $labels.link }} to {{ $labels.peer }} is down"
          description: "The nodes see each other on their other links alone. On any node: nyxctl links"

      - alert: NyxCertificateEndsSoon
        expr: nyx_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}"
          description: "Then nobody is answered over TLS who checks it."

      - alert: NyxNodeSilent
        expr: up == 0 and on (job, instance) max_over_time(nyx_up[1d]) == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not answer Prometheus"
          description: "It did within the last day. Its services may be well all the same; another node knows: nyxctl status"
