# Tests the alert rules: promtool test rules alerts.test.yml
rule_files: [alerts.yml]
evaluation_interval: 15s
tests:
  - name: one of three nodes is down
    interval: 15s
    input_series:
      - { series: 'up{job="sealane", instance="a"}', values: 1x20 }
      - { series: 'up{job="sealane", instance="b"}', values: 1x20 }
      - { series: 'up{job="sealane", instance="c"}', values: 0x20 }
      - { series: 'sealane_can_commit{job="sealane", instance="a"}', values: 1x20 }
      - { series: 'sealane_can_commit{job="sealane", instance="b"}', values: 1x20 }
      - { series: 'sealane_nodes_missing{job="sealane", instance="a"}', values: 1x20 }
      - { series: 'sealane_nodes_missing{job="sealane", instance="b"}', values: 1x20 }
      - { series: 'sealane_role{job="sealane", instance="a", role="primary"}', values: 1x20 }
      - { series: 'sealane_role{job="sealane", instance="b", role="primary"}', values: 0x20 }
    promql_expr_test:
      - expr: &firing count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - { labels: '{alertname="SealaneNodeDown", instance="c"}', value: 1 }
          - { labels: '{alertname="SealaneNodeMissing", instance="a"}', value: 1 }
  - name: a node answers, but stays late
    interval: 1m
    input_series:
      - { series: 'sealane_can_commit{job="sealane", instance="a"}', values: 1x10 }
      - { series: 'sealane_nodes_missing{job="sealane", instance="a"}', values: 0x10 }
      - { series: 'sealane_nodes_late{job="sealane", instance="a"}', values: 1x10 }
      - { series: 'sealane_role{job="sealane", instance="a", role="primary"}', values: 1x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 4m, exp_samples: [] }
      - expr: *firing
        eval_time: 6m
        exp_samples: [{ labels: '{alertname="SealaneNodeLate", instance="a"}', value: 1 }]
  - name: a node runs without the application of its service
    interval: 1m
    input_series:
      - { series: 'sealane_can_commit{job="sealane", instance="a"}', values: 1x20 }
      - { series: 'sealane_nodes_unfit{job="sealane", instance="a"}', values: 1x20 }
    promql_expr_test:
      - { expr: *firing, eval_time: 14m, exp_samples: [] }
      - expr: *firing
        eval_time: 16m
        exp_samples: [{ labels: '{alertname="SealaneNodeUnfit", instance="a"}', value: 1 }]
  - name: a spare has taken the place of a node
    interval: 1m
    input_series:
      - { series: 'sealane_can_commit{job="sealane", instance="a"}', values: 1x120 }
      - { series: 'sealane_replaced_nodes_total{job="sealane", instance="a"}', values: 0x10 1x90 }
      - { series: 'sealane_replaced_nodes_total{job="sealane", instance="b"}', values: 0x100 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m, exp_samples: [] }
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="SealaneNodeReplaced"}', value: 1 }
  - name: one node of two still says that it can commit
    interval: 15s
    input_series:
      - { series: 'sealane_can_commit{job="sealane", instance="a"}', values: 0x20 }
      - { series: 'sealane_can_commit{job="sealane", instance="b"}', values: 1x4 0x16 }
    promql_expr_test:
      - { expr: *firing, eval_time: 1m, exp_samples: [] }
      - expr: *firing
        eval_time: 2m
        exp_samples: [{ labels: '{alertname="SealaneCannotCommit"}', value: 1 }]
  - name: all nodes are down, so none says that it cannot commit
    interval: 15s
    input_series:
      - { series: 'up{job="sealane", instance="a"}', values: 1x4 0x16 }
      - { series: 'sealane_can_commit{job="sealane", instance="a"}', values: 1x4 stale }
    promql_expr_test:
      - { expr: *firing, eval_time: 1m, exp_samples: [] }
      - expr: *firing
        eval_time: 2m
        exp_samples: [{ labels: '{alertname="SealaneCannotCommit"}', value: 1 }]
  - name: on Kubernetes, all pods are gone
    interval: 15s
    input_series:
      - { series: 'up{job="kubernetes-pods", app="sealane", instance="a"}', values: 1x4 stale }
      - { series: 'up{job="kubernetes-pods", app="other", instance="b"}', values: 0x20 }
      - { series: 'sealane_can_commit{job="kubernetes-pods", app="sealane", instance="a"}', values: 1x4 stale }
    promql_expr_test:
      - { expr: *firing, eval_time: 1m, exp_samples: [] }
      - expr: *firing
        eval_time: 3m
        exp_samples: [{ labels: '{alertname="SealaneNoNodes"}', value: 1 }]
  - name: on Kubernetes, the pods are there and do not answer
    interval: 15s
    input_series:
      - { series: 'up{job="kubernetes-pods", app="sealane", instance="a"}', values: 0x20 }
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - { labels: '{alertname="SealaneCannotCommit"}', value: 1 }
          - { labels: '{alertname="SealaneNodeDown", instance="a"}', value: 1 }
  - name: the newest backup of any node counts
    interval: 1m
    input_series:
      - { series: 'sealane_can_commit{job="sealane", instance="a"}', values: 1x120 }
      - { series: 'sealane_backup_timestamp_seconds{job="sealane", instance="a"}', values: 0x120 }
      - { series: 'sealane_backup_timestamp_seconds{job="sealane", instance="b"}', values: 0x30 1800x90 }
    promql_expr_test:
      - { expr: *firing, eval_time: 80m, exp_samples: [] }
      - expr: *firing
        eval_time: 97m
        exp_samples: [{ labels: '{alertname="SealaneBackupOld"}', value: 1 }]
  - name: no node was ever backed up
    interval: 1m
    input_series:
      - { series: 'sealane_can_commit{job="sealane", instance="a"}', values: 1x120 }
    promql_expr_test:
      - expr: *firing
        eval_time: 67m
        exp_samples: [{ labels: '{alertname="SealaneBackupOld"}', value: 1 }]
  - name: each fault of a node has its alert
    interval: 1m
    input_series:
      - { series: 'sealane_can_commit{job="sealane", instance="a"}', values: 1x120 }
      - { series: 'sealane_peer_behind_entries{job="sealane", instance="a", peer="b"}', values: 20000x20 }
      - { series: 'sealane_role_changes_total{job="sealane", instance="a", role="candidate"}', values: 0+1x20 }
      - { series: 'sealane_disk_free_bytes{job="sealane", instance="a"}', values: 5x20 }
      - { series: 'sealane_disk_size_bytes{job="sealane", instance="a"}', values: 100x20 }
      - { series: 'sealane_disk_state{job="sealane", instance="a", state="ok"}', values: 0x20 }
      - { series: 'sealane_disk_state{job="sealane", instance="a", state="low"}', values: 1x20 }
      - { series: 'sealane_clock_ahead_seconds{job="sealane", instance="a"}', values: -60x20 }
      - { series: 'sealane_ledger_time_ahead_seconds{job="sealane", instance="a"}', values: 86400x20 }
      - {
          series: 'sealane_certificate_end_timestamp_seconds{job="sealane", instance="a", certificate="web"}',
          values: 86400x20,
        }
      - {
          series: 'sealane_certificate_end_timestamp_seconds{job="sealane", instance="a", certificate="node"}',
          values: 253402300799x20,
        }
      - { series: 'sealane_queue{job="sealane", instance="a", queue="writes"}', values: 90x20 }
      - { series: 'sealane_queue_limit{job="sealane", instance="a", queue="writes"}', values: 100x20 }
      - { series: 'sealane_disk_sync_seconds_bucket{job="sealane", instance="a", le="0.1"}', values: 0x20 }
      - { series: 'sealane_disk_sync_seconds_bucket{job="sealane", instance="a", le="0.25"}', values: 0+100x20 }
      - { series: 'sealane_disk_sync_seconds_bucket{job="sealane", instance="a", le="+Inf"}', values: 0+100x20 }
      - { series: 'sealane_snapshot_failing{job="sealane", instance="a"}', values: 1x20 }
      - { series: 'sealane_scrub_failed{job="sealane", instance="a"}', values: 1x20 }
      - { series: 'sealane_issuer_failing{job="sealane", instance="a", issuer="i"}', values: 1x20 }
      - { series: 'sealane_migration_failing{job="sealane", instance="a"}', values: 1x20 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="SealaneNodeLags"}', value: 1 }
          - { labels: '{alertname="SealaneManyElections"}', value: 1 }
          - { labels: '{alertname="SealaneDiskFilling"}', value: 1 }
          - { labels: '{alertname="SealaneNoRoom"}', value: 1 }
          - { labels: '{alertname="SealaneClockWrong"}', value: 1 }
          - { labels: '{alertname="SealaneLedgerTimeWrong"}', value: 1 }
          - { labels: '{alertname="SealaneCertificateEnds"}', value: 1 }
          - { labels: '{alertname="SealaneQueueFilling"}', value: 1 }
          - { labels: '{alertname="SealaneSlowDisk"}', value: 1 }
          - { labels: '{alertname="SealaneSnapshotsFail"}', value: 1 }
          - { labels: '{alertname="SealaneScrubFailed"}', value: 1 }
          - { labels: '{alertname="SealaneIssuerFails"}', value: 1 }
          - { labels: '{alertname="SealaneMigrationFailed"}', value: 1 }
  - name: one node repairs itself soon, one finds no good copy, and one disk keeps failing
    interval: 1m
    input_series:
      - { series: 'sealane_scrub_failed{instance="a"}', values: 1 0x7 1x2 }
      - { series: 'sealane_recent_repairs{instance="a"}', values: 1 2x10 }
      - { series: 'sealane_scrub_failed{instance="b"}', values: 1x11 }
      - { series: 'sealane_recent_repairs{instance="c"}', values: 2x8 3x2 }
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing", instance!=""})
        eval_time: 11m
        exp_samples:
          - { labels: '{alertname="SealaneScrubFailed", instance="b"}', value: 1 }
          - { labels: '{alertname="SealaneDiskFailing", instance="c"}', value: 1 }
  - name: one witness refuses, one is away, and one has missed a few checkpoints
    interval: 1m
    input_series:
      - { series: 'sealane_witness_refusing{witness="a"}', values: 0 1x20 }
      - { series: 'sealane_witness_lagging{witness="a"}', values: 0 1x20 }
      - { series: 'sealane_witness_refusing{witness="b"}', values: 0x21 }
      - { series: 'sealane_witness_lagging{witness="b"}', values: 0 1x20 }
      - { series: 'sealane_witness_refusing{witness="c"}', values: 0x21 }
      - { series: 'sealane_witness_lagging{witness="c"}', values: 1x9 0 1x10 }
    promql_expr_test:
      - expr: count by (alertname, witness) (ALERTS{alertstate="firing", witness!=""})
        eval_time: 1m
        exp_samples:
          - { labels: '{alertname="SealaneWitnessRefuses", witness="a"}', value: 1 }
      - expr: count by (alertname, witness) (ALERTS{alertstate="firing", witness!=""})
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="SealaneWitnessRefuses", witness="a"}', value: 1 }
          - { labels: '{alertname="SealaneWitnessLags", witness="b"}', value: 1 }
  - name: one publisher has a contradicting ledger, one is down, and one works
    interval: 1m
    input_series:
      - { series: 'sealane_checkpoint_contradicted{job="sealane-checkpoints", instance="a"}', values: 1x20 }
      - { series: 'sealane_checkpoint_failing{job="sealane-checkpoints", instance="a"}', values: 1x20 }
      - { series: 'up{job="sealane-checkpoints", instance="b"}', values: 0x20 }
      - { series: 'sealane_checkpoint_contradicted{job="sealane-checkpoints", instance="c"}', values: 0x20 }
      - { series: 'sealane_checkpoint_failing{job="sealane-checkpoints", instance="c"}', values: 0x20 }
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing", job="sealane-checkpoints"})
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="SealaneLedgerContradictsLog", instance="a"}', value: 1 }
          - { labels: '{alertname="SealaneNoCheckpoints", instance="a"}', value: 1 }
          - { labels: '{alertname="SealaneNoCheckpoints", instance="b"}', value: 1 }
  - name: the node that is backed up and published is dead, and the others commit
    interval: 1m
    input_series:
      - { series: 'sealane_committed_seqno{job="sealane", instance="a"}', values: 100x10 stale }
      - { series: 'sealane_committed_seqno{job="sealane", instance="b"}', values: 100x10 110+10x120 }
      - { series: 'sealane_backup_seqno{job="sealane", instance="a"}', values: 100x10 stale }
      - { series: 'sealane_checkpoint_witnessed_size{job="sealane-checkpoints", instance="p"}', values: 100x130 }
    promql_expr_test:
      - expr: &lagging count by (alertname) (ALERTS{alertstate="firing", alertname=~".*(Behind|Unwitnessed|Past).*"})
        eval_time: 20m
        exp_samples: []
      - expr: *lagging
        eval_time: 40m
        exp_samples:
          - { labels: '{alertname="SealaneEntriesUnwitnessed"}', value: 1 }
      - expr: *lagging
        eval_time: 90m
        exp_samples:
          - { labels: '{alertname="SealaneEntriesUnwitnessed"}', value: 1 }
          - { labels: '{alertname="SealaneBackupBehind"}', value: 1 }
  - name: that node is dead, and the service is idle
    interval: 1m
    input_series:
      - { series: 'sealane_committed_seqno{job="sealane", instance="a"}', values: 100x10 stale }
      - { series: 'sealane_committed_seqno{job="sealane", instance="b"}', values: 100x130 }
      - { series: 'sealane_backup_seqno{job="sealane", instance="a"}', values: 100x10 stale }
      - { series: 'sealane_checkpoint_witnessed_size{job="sealane-checkpoints", instance="p"}', values: 100x130 }
    promql_expr_test:
      - { expr: *lagging, eval_time: 120m, exp_samples: [] }
  - name: backup and witnesses follow a busy service, and it is then restored
    interval: 1m
    input_series:
      - { series: 'sealane_committed_seqno{job="sealane", instance="a"}', values: 10000+10x70 500+10x60 }
      - { series: 'sealane_backup_seqno{job="sealane", instance="a"}', values: 9700+10x70 500x30 800x30 }
      - {
          series: 'sealane_checkpoint_witnessed_size{job="sealane-checkpoints", instance="p"}',
          values: 9950+10x70 450+10x60,
        }
    promql_expr_test:
      - { expr: *lagging, eval_time: 70m, exp_samples: [] }
      - { expr: *lagging, eval_time: 82m, exp_samples: [] }
      - { expr: *lagging, eval_time: 130m, exp_samples: [] }
  - name: the first backup of a new service is half an hour old
    interval: 1m
    input_series:
      - { series: 'sealane_committed_seqno{job="sealane", instance="a"}', values: 10+10x50 }
      - { series: 'sealane_backup_seqno{job="sealane", instance="a"}', values: 5x50 }
    promql_expr_test:
      - { expr: *lagging, eval_time: 40m, exp_samples: [] }
  - name: one node fetches the past, and another gets nothing
    interval: 1m
    input_series:
      - { series: 'sealane_first_seqno{job="sealane", instance="a"}', values: 9000-100x60 }
      - { series: 'sealane_first_seqno{job="sealane", instance="b"}', values: 9000x60 }
      - { series: 'sealane_service_first_seqno{job="sealane", instance="a"}', values: 1x60 }
      - { series: 'sealane_service_first_seqno{job="sealane", instance="b"}', values: 1x60 }
    promql_expr_test:
      - { expr: *lagging, eval_time: 10m, exp_samples: [] }
      - expr: *lagging
        eval_time: 40m
        exp_samples:
          - { labels: '{alertname="SealanePastFetchStuck"}', value: 1 }
  - name: the last node with the whole history is gone, after another was cut off from it
    interval: 1m
    input_series:
      - { series: 'sealane_first_seqno{job="sealane", instance="a"}', values: 500x60 }
      - { series: 'sealane_service_first_seqno{job="sealane", instance="a"}', values: 500x60 }
      - { series: 'sealane_service_first_seqno{job="sealane", instance="b"}', values: 1x20 stale }
    promql_expr_test:
      - { expr: *lagging, eval_time: 20m, exp_samples: [] }
      - expr: *lagging
        eval_time: 40m
        exp_samples:
          - { labels: '{alertname="SealanePastMissing"}', value: 1 }
  - name: healthy services with another namespace or name hide nothing
    interval: 1m
    input_series:
      - { series: 'sealane_can_commit{job="pods", namespace="prod", service="a", instance="sealane-0"}', values: 0x70 }
      - { series: 'sealane_can_commit{job="pods", namespace="test", service="a", instance="sealane-0"}', values: 1x70 }
      - { series: 'sealane_can_commit{job="pods", namespace="prod", service="b", instance="sealane-0"}', values: 1x70 }
      - {
          series: 'sealane_nodes_missing{job="pods", namespace="prod", service="a", instance="sealane-0"}',
          values: 1x70,
        }
      - {
          series: 'sealane_nodes_missing{job="pods", namespace="test", service="a", instance="sealane-0"}',
          values: 1x70,
        }
      - {
          series: 'sealane_nodes_missing{job="pods", namespace="prod", service="b", instance="sealane-0"}',
          values: 1x70,
        }
      - {
          series: 'sealane_role{job="pods", namespace="prod", service="a", instance="sealane-0", role="primary"}',
          values: 1x70,
        }
      - {
          series: 'sealane_role{job="pods", namespace="test", service="a", instance="sealane-0", role="primary"}',
          values: 0x70,
        }
      - {
          series: 'sealane_role{job="pods", namespace="prod", service="b", instance="sealane-0", role="primary"}',
          values: 0x70,
        }
      - {
          series: 'sealane_role_changes_total{job="pods", namespace="prod", service="a", instance="sealane-0", role="candidate"}',
          values: 0+1x70,
        }
      - {
          series: 'sealane_role_changes_total{job="pods", namespace="test", service="a", instance="sealane-0", role="candidate"}',
          values: 0x70,
        }
      - {
          series: 'sealane_role_changes_total{job="pods", namespace="prod", service="b", instance="sealane-0", role="candidate"}',
          values: 0x70,
        }
      - {
          series: 'sealane_replaced_nodes_total{job="pods", namespace="prod", service="a", instance="sealane-0"}',
          values: 0x60 1x10,
        }
      - {
          series: 'sealane_replaced_nodes_total{job="pods", namespace="test", service="a", instance="sealane-0"}',
          values: 0x70,
        }
      - {
          series: 'sealane_replaced_nodes_total{job="pods", namespace="prod", service="b", instance="sealane-0"}',
          values: 0x70,
        }
      - {
          series: 'sealane_peer_behind_entries{job="pods", namespace="prod", service="a", instance="sealane-0", peer="b"}',
          values: 20000x70,
        }
      - {
          series: 'sealane_peer_behind_entries{job="pods", namespace="test", service="a", instance="sealane-0", peer="b"}',
          values: 0x70,
        }
      - {
          series: 'sealane_peer_behind_entries{job="pods", namespace="prod", service="b", instance="sealane-0", peer="b"}',
          values: 0x70,
        }
      - {
          series: 'sealane_backup_timestamp_seconds{job="pods", namespace="prod", service="a", instance="sealane-0"}',
          values: 0x70,
        }
      - {
          series: 'sealane_backup_timestamp_seconds{job="pods", namespace="test", service="a", instance="sealane-0"}',
          values: 0+60x70,
        }
      - {
          series: 'sealane_backup_timestamp_seconds{job="pods", namespace="prod", service="b", instance="sealane-0"}',
          values: 0+60x70,
        }
      - {
          series: 'sealane_backup_seqno{job="pods", namespace="prod", service="a", instance="sealane-0"}',
          values: 5x70,
        }
      - {
          series: 'sealane_backup_seqno{job="pods", namespace="test", service="a", instance="sealane-0"}',
          values: 9000x70,
        }
      - {
          series: 'sealane_backup_seqno{job="pods", namespace="prod", service="b", instance="sealane-0"}',
          values: 9000x70,
        }
      - {
          series: 'sealane_committed_seqno{job="pods", namespace="prod", service="a", instance="sealane-0"}',
          values: 100x70,
        }
      - {
          series: 'sealane_committed_seqno{job="pods", namespace="test", service="a", instance="sealane-0"}',
          values: 9000x70,
        }
      - {
          series: 'sealane_committed_seqno{job="pods", namespace="prod", service="b", instance="sealane-0"}',
          values: 9000x70,
        }
      - {
          series: 'sealane_service_first_seqno{job="pods", namespace="prod", service="a", instance="sealane-0"}',
          values: 50x70,
        }
      - {
          series: 'sealane_service_first_seqno{job="pods", namespace="test", service="a", instance="sealane-0"}',
          values: 1x70,
        }
      - {
          series: 'sealane_service_first_seqno{job="pods", namespace="prod", service="b", instance="sealane-0"}',
          values: 1x70,
        }
      - {
          series: 'sealane_disk_sync_seconds_bucket{job="pods", namespace="prod", service="a", instance="sealane-0", le="0.1"}',
          values: 0x70,
        }
      - {
          series: 'sealane_disk_sync_seconds_bucket{job="pods", namespace="test", service="a", instance="sealane-0", le="0.1"}',
          values: 0+9000x70,
        }
      - {
          series: 'sealane_disk_sync_seconds_bucket{job="pods", namespace="prod", service="b", instance="sealane-0", le="0.1"}',
          values: 0+9000x70,
        }
      - {
          series: 'sealane_disk_sync_seconds_bucket{job="pods", namespace="prod", service="a", instance="sealane-0", le="0.25"}',
          values: 0+9x70,
        }
      - {
          series: 'sealane_disk_sync_seconds_bucket{job="pods", namespace="test", service="a", instance="sealane-0", le="0.25"}',
          values: 0+9000x70,
        }
      - {
          series: 'sealane_disk_sync_seconds_bucket{job="pods", namespace="prod", service="b", instance="sealane-0", le="0.25"}',
          values: 0+9000x70,
        }
      - {
          series: 'sealane_disk_sync_seconds_bucket{job="pods", namespace="prod", service="a", instance="sealane-0", le="+Inf"}',
          values: 0+9x70,
        }
      - {
          series: 'sealane_disk_sync_seconds_bucket{job="pods", namespace="test", service="a", instance="sealane-0", le="+Inf"}',
          values: 0+9000x70,
        }
      - {
          series: 'sealane_disk_sync_seconds_bucket{job="pods", namespace="prod", service="b", instance="sealane-0", le="+Inf"}',
          values: 0+9000x70,
        }
      - {
          series: 'sealane_issuer_failing{job="pods", namespace="prod", service="a", instance="sealane-0", issuer="i"}',
          values: 1x70,
        }
      - {
          series: 'sealane_issuer_failing{job="pods", namespace="test", service="a", instance="sealane-0", issuer="i"}',
          values: 0x70,
        }
      - {
          series: 'sealane_issuer_failing{job="pods", namespace="prod", service="b", instance="sealane-0", issuer="i"}',
          values: 0x70,
        }
      - {
          series: 'sealane_checkpoint_witnessed_size{job="sealane-checkpoints", namespace="prod", service="a", instance="sealane-0"}',
          values: 5x70,
        }
      - {
          series: 'sealane_checkpoint_witnessed_size{job="sealane-checkpoints", namespace="test", service="a", instance="sealane-0"}',
          values: 9001x70,
        }
      - {
          series: 'sealane_checkpoint_witnessed_size{job="sealane-checkpoints", namespace="prod", service="b", instance="sealane-0"}',
          values: 9001x70,
        }
    promql_expr_test:
      - expr: count by (alertname, namespace, service) (ALERTS{alertstate="firing"})
        eval_time: 66m
        exp_samples:
          - { labels: '{alertname="SealaneCannotCommit", namespace="prod", service="a"}', value: 1 }
          - { labels: '{alertname="SealaneNodeMissing", namespace="prod", service="a"}', value: 1 }
          - { labels: '{alertname="SealaneNodeReplaced", namespace="prod", service="a"}', value: 1 }
          - { labels: '{alertname="SealaneNodeLags", namespace="prod", service="a"}', value: 1 }
          - { labels: '{alertname="SealaneManyElections", namespace="prod", service="a"}', value: 1 }
          - { labels: '{alertname="SealaneBackupOld", namespace="prod", service="a"}', value: 1 }
          - { labels: '{alertname="SealaneBackupBehind", namespace="prod", service="a"}', value: 1 }
          - { labels: '{alertname="SealanePastMissing", namespace="prod", service="a"}', value: 1 }
          - { labels: '{alertname="SealaneSlowDisk", namespace="prod", service="a"}', value: 1 }
          - { labels: '{alertname="SealaneIssuerFails", namespace="prod", service="a"}', value: 1 }
          - { labels: '{alertname="SealaneEntriesUnwitnessed", namespace="prod", service="a"}', value: 1 }
  - name: all pods of one service are gone, and another service runs
    interval: 15s
    input_series:
      - { series: 'sealane_can_commit{job="pods", namespace="prod", instance="a"}', values: 1x4 stale }
      - { series: 'sealane_can_commit{job="pods", namespace="test", instance="b"}', values: 1x20 }
    promql_expr_test:
      - { expr: *firing, eval_time: 1m, exp_samples: [] }
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: [{ labels: '{alertname="SealaneServiceGone", namespace="prod"}', value: 1 }]
  - name: a publisher outside the namespace of its nodes falls behind
    interval: 1m
    input_series:
      - { series: 'sealane_can_commit{job="pods", namespace="prod", instance="a"}', values: 1x30 }
      - { series: 'sealane_committed_seqno{job="pods", namespace="prod", instance="a"}', values: 100x30 }
      - { series: 'sealane_checkpoint_witnessed_size{job="sealane-checkpoints", instance="p"}', values: 5x30 }
    promql_expr_test:
      - expr: *firing
        eval_time: 25m
        exp_samples: [{ labels: '{alertname="SealaneEntriesUnwitnessed"}', value: 1 }]
  - name: the relay of an audit log falls behind, and a trigger was off
    interval: 1m
    input_series:
      - { series: 'sealane_can_commit{job="pods", instance="a"}', values: 1x30 }
      - { series: 'sealane_audit_waiting_seconds{log="shop"}', values: 0x10 60+60x19 }
      - { series: 'sealane_audit_failing{log="shop"}', values: 0x10 1x19 }
      - { series: 'sealane_audit_tables{log="shop", state="watched"}', values: 3x30 }
      - { series: 'sealane_audit_tables{log="shop", state="gap"}', values: 0x10 1x19 }
      - { series: 'sealane_audit_tables{log="shop", state="undecided"}', values: 0x10 1x19 }
    promql_expr_test:
      - { expr: *firing, eval_time: 10m, exp_samples: [] }
      - expr: *firing
        eval_time: 25m
        exp_samples:
          - { labels: '{alertname="SealaneAuditBacklog"}', value: 1 }
          - { labels: '{alertname="SealaneAuditRelayFails"}', value: 1 }
          - { labels: '{alertname="SealaneAuditGap"}', value: 1 }
          - { labels: '{alertname="SealaneAuditNewColumn"}', value: 1 }
