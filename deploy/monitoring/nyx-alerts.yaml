# Prometheus alert rules for Nyx: rule_files: [nyx-alerts.yaml]. Give each cluster its own job label.
# The rules use the worst value that any node reports, because a dead or partitioned node reports nothing or stale data.
groups:
  - name: nyx
    rules:
      - alert: NyxServiceDown
        expr: max by (job, service) (nyx_service_down) == 1
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.service }} of {{ $labels.job }} is down"
          description: "The service should be running but is not. On any node, run: nyxctl status, and nyxctl why {{ $labels.service }}"

      - alert: NyxClusterCritical
        expr: max by (job) (nyx_cluster_severity{severity="critical"}) == 1 unless on (job) (nyx_service_down == 1 or nyx_quorate == 0)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.job }} has a critical problem"
          description: "For the cause and the next step, run: nyxctl status"

      - alert: NyxClusterUnhealthy
        expr: min by (job) (nyx_cluster_severity{severity="ok"}) == 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.job }} has not been healthy for an hour"
          description: "For the cause and the next step, run: nyxctl status. To accept a known warning, run: nyxctl ack"

      - alert: NyxQuorumLost
        expr: min by (job, instance) (nyx_quorate) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has no quorum"
          description: "The node cannot start resources until it has quorum. If you have verified that the other nodes are off, run: nyxctl recover"

      - alert: NyxNodeLost
        expr: max by (job, node) (nyx_node_state{state=~"lost|fencing|fenced"} and on (job, instance) nyx_quorate == 1) == 1 unless on (job) nyx_problems_acknowledged{kind="node"} == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.job }} is lost"
          description: "The node stopped responding, and the cluster continues without it. On another node, run: nyxctl status, and nyxctl events"

      - alert: NyxRedundancyLost
        expr: max by (job, node) (nyx_takeover_missing) == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "No node can take over from {{ $labels.node }}"
          description: "If this node failed now, a service of {{ $labels.job }} would stay down. For the reason, run: nyxctl status"

      - alert: NyxFenceDeviceFailing
        expr: min by (job, device) (nyx_fencing_device_up) == 0 unless on (job) nyx_problems_acknowledged{kind="device"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The fence device {{ $labels.device }} is failing"
          description: "If a target of this device fails, failover may be blocked. On any node, run: nyxctl doctor"

      - alert: NyxWitnessUnusable
        expr: min by (job, node) (nyx_witness_up) == 0 unless on (job) nyx_problems_acknowledged{kind="witness"} == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.job }} cannot use the witness"
          description: "Failover may be blocked. For the reason and the consequence, run: nyxctl status"

      - alert: NyxWitnessNotReady
        expr: max by (job, state) (nyx_witness_state{state=~"changing|degraded|disarmed"}) == 1 unless on (job) nyx_witness_up == 0 unless on (job) nyx_problems_acknowledged{kind="witness"} == 1
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The witness of {{ $labels.job }} has been {{ $labels.state }} for an hour"
          description: "Failover may need an operator. On any node, run: nyxctl status"

      - alert: NyxUnfenced
        expr: min by (job) (nyx_fencing_enabled) == 0 unless on (job) nyx_problems_acknowledged{kind="unfenced"} == 1
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.job }} runs without fencing"
          description: "A partitioned node is assumed to be dead, so a service may run on two nodes. See: nyxctl fence-device add --help"

      - alert: NyxLinkDown
        expr: |
          min by (job, peer, link) (
            nyx_link_up
            and on (job, instance, peer)
            label_replace(nyx_node_state{state=~"online|standby"} == 1, "peer", "$1", "node", "(.*)")
          ) == 0 unless on (job) nyx_problems_acknowledged{kind="link"} == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Link {{ $labels.link }} to {{ $labels.peer }} is down"
          description: "The nodes communicate only over their other links. On any node, run: nyxctl links"

      - alert: NyxCertificateEndsSoon
        # A short-lived certificate is renewed when a third of its lifetime is left.
        expr: |
          nyx_certificate_expiry_timestamp_seconds - time() < 14 * 86400
          unless nyx_certificate_expiry_timestamp_seconds - time() > nyx_certificate_lifetime_seconds / 4
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "After that, clients that verify the certificate cannot connect."

      - alert: NyxNodeSilent
        expr: up == 0 and on (job, instance) max_over_time(nyx_up[1d]) == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}"
          description: "The node was scraped within the last day. Its services may still be running. On another node, run: nyxctl status"
