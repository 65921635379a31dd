# Alert rules for Prometheus. Each alert says what to do. The nodes must have the label
# job="sealane" or app="sealane". The labels job, namespace and service together name a service,
# so every rule that joins or sums series keeps all three.
# docs/operations.md, docs/planned-changes.md and docs/disasters.md have the steps of each task.
groups:
  - name: sealane
    rules:
      - alert: SealaneNoNodes
        # Pods that are gone have no `up`, so no other alert notices them.
        expr: absent(sealane_can_commit or up{job="sealane"} or up{app="sealane"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Prometheus finds no node at all.
          action: >-
            On Kubernetes, `kubectl describe statefulset sealane` says why there are no pods. If the nodes
            run, check that they have --monitor, and that Prometheus reads them.
      - alert: SealaneServiceGone
        # The nodes of another service keep SealaneNoNodes silent.
        expr: |
          count by (job, namespace, service) (last_over_time(sealane_can_commit[1d]))
          unless on (job, namespace, service) (sealane_can_commit or up{job="sealane"} or up{app="sealane"})
          and on () (sealane_can_commit or up{job="sealane"} or up{app="sealane"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Prometheus no longer finds any node of this service.
          action: >-
            On Kubernetes, `kubectl describe statefulset sealane` in its namespace says why there are no
            pods. If you have removed the service or changed its labels, silence this alert for a day.
      - alert: SealaneCannotCommit
        # A node that does not answer cannot commit either. So this also fires when all are down.
        expr: max by (job, namespace, service) (sealane_can_commit or 0 * up{job="sealane"} or 0 * up{app="sealane"}) == 0
        for: 15s
        labels: { severity: critical }
        annotations:
          summary: The service cannot commit writes.
          action: >-
            Run `sealane status`, or ask a node for /ready. It names the nodes that are missing. Start
            them again. Only if a majority is lost for good, see "Recover after the loss of a majority".
      - alert: SealaneNodeDown
        expr: (up{job="sealane"} or up{app="sealane"}) == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: Node {{ $labels.instance }} does not answer.
          action: >-
            Start it again with the same command. If its disk is lost, see "Replace a node". Until then the
            service survives the loss of one node less. If the node was removed, remove it from
            prometheus.yml too.
      - alert: SealaneNodeMissing
        expr: sealane_nodes_missing > 0 and on (job, namespace, service, instance) sealane_role{role="primary"} == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: The primary {{ $labels.instance }} hears nothing from {{ $value }} node(s).
          action: >-
            `sealane status` names them. If they run, check the network between them and the primary.
      - alert: SealaneNodeReplaced
        expr: sum by (job, namespace, service) (increase(sealane_replaced_nodes_total[1h])) > 0
        labels: { severity: warning }
        annotations:
          summary: A spare has taken the place of a node that was silent for long.
          action: >-
            `sealane status` names the silent node. Start it again, and it is the next spare. If it is
            lost for good, remove it with `sealane remove`, and let a new one in with
            `sealane trust --spare`.
      - alert: SealaneNodeLags
        expr: max by (job, namespace, service, peer) (sealane_peer_behind_entries) > 10000
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Node {{ $labels.peer }} lacks {{ $value }} entries.
          action: >-
            The log of the primary says whether the node is silent or slow. A silent one must be started
            again. For a slow one, look at its disk, its processor and its network.
      - alert: SealaneNodeLate
        # A missing node is usually lagging too, and has its own alert.
        expr: >-
          sealane_nodes_late > sealane_nodes_missing
          and on (job, namespace, service, instance) sealane_role{role="primary"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: A node answers the primary {{ $labels.instance }}, but does not keep up.
          action: >-
            `sealane status` names it, and says whether it catches up. If not, look at its disk, its
            processor and its network.
      - alert: SealaneNodeUnfit
        expr: sealane_nodes_unfit > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} knows of a node that cannot lead, because its application does not fit."
          action: >-
            `sealane status` names it. Start it with the same `--app` as the other nodes.
      - alert: SealaneManyElections
        expr: sum by (job, namespace, service, instance) (increase(sealane_role_changes_total{role="candidate"}[10m])) > 5
        labels: { severity: warning }
        annotations:
          summary: Node {{ $labels.instance }} keeps losing its primary.
          action: >-
            Look for a node that stops for seconds: a slow disk, too little memory or too little CPU. If
            the network is slow, start all nodes with a longer --election-timeout.
      - alert: SealaneDiskFilling
        expr: sealane_disk_free_bytes < 0.1 * sealane_disk_size_bytes or predict_linear(sealane_disk_free_bytes[1h], 86400) < 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The disk of node {{ $labels.instance }} is nearly full, or will be within a day.
          action: >-
            Make the disk larger, or move old entries to another one with
            `sealane ledger archive DATA_DIR TARGET`. The node may run meanwhile.
      - alert: SealaneNoRoom
        expr: sealane_disk_state{state!="ok"} == 1
        labels: { severity: critical }
        annotations:
          summary: The disk of node {{ $labels.instance }} is too full ({{ $labels.state }}).
          action: >-
            Make room at once, with a larger disk or `sealane ledger archive DATA_DIR TARGET`. The node then
            continues by itself. Until then it takes no writes from clients, and once the disk is full it
            stores nothing.
      - alert: SealaneClockWrong
        expr: abs(sealane_clock_ahead_seconds) > 10
        labels: { severity: warning }
        annotations:
          summary: The clock of node {{ $labels.instance }} differs by {{ $value }} s from the others.
          action: >-
            Set the clock, and keep it right with NTP. The node notices at once. Until then it does not lead
            if another one can, and no scheduled work runs by its time.
      - alert: SealaneLedgerTimeWrong
        expr: abs(sealane_ledger_time_ahead_seconds) > 10
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: The ledger's time on node {{ $labels.instance }} is {{ $value }} s ahead of the clocks.
          action: >-
            Set every clock, and start the nodes that are down. A negative number then ends by itself. For a
            positive one, follow "When the ledger's time is wrong" in docs/disasters.md.
      - alert: SealaneCertificateEnds
        expr: sealane_certificate_end_timestamp_seconds - time() < 7 * 86400
        labels: { severity: warning }
        annotations:
          summary: A certificate ({{ $labels.certificate }}) of node {{ $labels.instance }} ends within a week, or has ended.
          action: >-
            For "web", renew the files of --web-cert and --web-key. The node notices at once. The others are
            from an earlier release. Upgrade all nodes, and the next primary replaces them.
      - alert: SealaneQueueFilling
        expr: sealane_queue > 0.8 * sealane_queue_limit
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: The queue "{{ $labels.queue }}" of node {{ $labels.instance }} is nearly full.
          action: >-
            The node will soon refuse clients, or disconnect some. Look for what is slow: the disk, the
            processor, or the network to the other nodes. If nothing is, send less, or spread the clients
            over all nodes. The table "Queues in the metrics" of docs/reference/limits.md explains the name.
      - alert: SealaneBackupOld
        # A node that was never backed up counts too.
        expr: time() - max by (job, namespace, service) (sealane_backup_timestamp_seconds or 0 * sealane_can_commit) > 3600
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: No node was backed up within the last hour.
          action: >-
            Run `sealane backup PLACE --data-dir DATA_DIR` by hand. It says what is wrong. If you back up
            less often than every hour, change this rule.
      - alert: SealaneBackupBehind
        # A backup of a node that is dead or cut off succeeds, and copies nothing. The metric of a
        # dead node is gone, so its last value counts. The minimum allows for a restore.
        expr: |
          max by (job, namespace, service) (last_over_time(sealane_backup_seqno[1d]))
            < min_over_time((max by (job, namespace, service) (sealane_committed_seqno))[1h:1m])
          and on (job, namespace, service) sealane_committed_seqno offset 1h
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Entries after {{ $value }} were committed an hour ago, and no backup has them.
          action: >-
            Check with `sealane status` that the node which you back up runs and follows the primary. If it
            does not, back up another node to the same place. If you back up less often than every hour,
            change this rule.
      - alert: SealanePastMissing
        expr: min by (job, namespace, service) (sealane_service_first_seqno) > 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: No node that answers has the entries before {{ $value }}.
          action: >-
            Their values have no history and no proof. `sealane status` shows which node holds what. Start
            a node that has them, or give one node a backup or an archive with --archive. Remove no disk
            and no backup until then.
      - alert: SealanePastFetchStuck
        expr: sealane_first_seqno > sealane_service_first_seqno and changes(sealane_first_seqno[15m]) == 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Node {{ $labels.instance }} lacks the entries before {{ $value }}, and gets none of them.
          action: >-
            The log of the node has the reason. Check the room on its disk, and that it reaches the other
            nodes' addresses for clients. Until it has them, remove no node that has the whole history.
      - alert: SealaneSlowDisk
        expr: histogram_quantile(0.99, sum by (job, namespace, service, instance, le) (rate(sealane_disk_sync_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The disk of node {{ $labels.instance }} needs more than 100 ms to make entries safe.
          action: >-
            Give the ledger a disk of its own, and look for other programs that write to it. Every write
            waits for the disks of a majority.
      - alert: SealaneSnapshotsFail
        expr: sealane_snapshot_failing == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Node {{ $labels.instance }} could not write its last snapshot.
          action: >-
            The log of the node has the reason. Without new snapshots, restarts and joins take longer,
            and no chunk may be archived.
      - alert: SealaneScrubFailed
        expr: sealane_scrub_failed == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Node {{ $labels.instance }} has a damaged file, and has not repaired it for 5 minutes.
          action: >-
            The node repairs itself as soon as it reaches a good copy, and its log says what it lacks. Start
            the other nodes, or give it a backup with `sealane ledger repair DIR --from BACKUP`. Upgrade a
            node of release 0.5.0, which repairs nothing. See docs/troubleshooting.md.
      - alert: SealaneDiskFailing
        expr: sealane_recent_repairs >= 3
        labels: { severity: warning }
        annotations:
          summary: Node {{ $labels.instance }} has needed {{ $value }} repairs in the last 7 days.
          action: >-
            Its disk keeps failing, so replace it. The repairs have lost no data, and the log of the node
            names each file.
      - alert: SealaneIssuerFails
        expr: max by (job, namespace, service, issuer) (sealane_issuer_failing) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The primary cannot fetch the keys of the issuer {{ $labels.issuer }}.
          action: >-
            The log of the primary has the reason. Known keys stay valid, but callers are refused as soon as
            the issuer signs with a new key.
      - alert: SealaneMigrationFailed
        expr: sealane_migration_failing == 1
        labels: { severity: critical }
        annotations:
          summary: The application does not run, because a migration has failed on node {{ $labels.instance }}.
          action: >-
            `sealane status` says why. Repair the migration, and start the nodes again with it.
  # These read the process that publishes checkpoints (docs/witnesses.md).
  - name: sealane-witnesses
    rules:
      - alert: SealaneWitnessRefuses
        expr: sealane_witness_refusing == 1
        labels: { severity: critical }
        annotations:
          summary: The witness {{ $labels.witness }} refuses to cosign the ledger.
          action: >-
            The log of the publisher has the reason. If the witness has seen another or a longer history,
            keep all disks and backups, and find out who has put an old copy back.
      - alert: SealaneWitnessLags
        expr: sealane_witness_lagging == 1 unless sealane_witness_refusing == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The witness {{ $labels.witness }} has not cosigned for 15 minutes.
          action: >-
            Check its address in the policy, and ask its owner. Without a quorum of witnesses, new
            transactions get no proofs. Writes go on.
      - alert: SealaneLedgerContradictsLog
        # A node that has just started may lag for a moment.
        expr: sealane_checkpoint_contradicted == 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: The ledger lacks or changes entries that {{ $labels.instance }} has published.
          action: >-
            Check that the node or backup is up to date. After a restore that lost entries, tell your
            verifiers, and begin a log with a new origin.
      - alert: SealaneNoCheckpoints
        expr: sealane_checkpoint_failing == 1 or up{job="sealane-checkpoints"} == 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The publisher {{ $labels.instance }} makes no checkpoints.
          action: >-
            Its log has the reason. No witness protects what is written meanwhile.
      - alert: SealaneEntriesUnwitnessed
        # A publisher whose node is dead or cut off has the old checkpoint cosigned again and again.
        # A publisher without nodes in its own namespace belongs to those with its label `service`.
        expr: |
          (
            max by (namespace, service) (last_over_time(sealane_checkpoint_witnessed_size[1d]))
              < min_over_time((max by (namespace, service) (sealane_committed_seqno))[15m:1m])
            and on (namespace, service) sealane_committed_seqno offset 15m
          ) or (
            max by (service) (
              last_over_time(sealane_checkpoint_witnessed_size[1d])
              unless on (namespace, service) last_over_time(sealane_committed_seqno[1d])
            ) < min_over_time((max by (service) (sealane_committed_seqno))[15m:1m])
            and on (service) sealane_committed_seqno offset 15m
          )
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Entries from {{ $value }} on were committed 15 minutes ago, and no quorum of witnesses has them.
          action: >-
            Check with `sealane status` that the node which the publisher reads runs and follows the primary.
            If it does not, give --ledger another node. Otherwise the publisher's log names the witnesses
            that are missing. If you publish less often than every 15 minutes, change this rule.
  # These are for `sealane audit run --monitor`, with the label job="sealane-audit".
  - name: sealane-audit
    rules:
      - alert: SealaneAuditBacklog
        expr: sealane_audit_waiting_seconds > 300
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: An event of the audit log {{ $labels.log }} has waited for {{ $value | humanizeDuration }}.
          action: >-
            The log of the relay has the reason. Until an event is in the ledger, the owner of the
            database can change it without a trace.
      - alert: SealaneAuditRelayFails
        expr: sealane_audit_failing == 1 or up{job="sealane-audit"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The relay {{ $labels.instance }} sends no events.
          action: Run `sealane audit status`. It says whether the database or the ledger is at fault.
      - alert: SealaneAuditGap
        expr: sealane_audit_tables{state=~"gap|unwatched"} > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The triggers of {{ $value }} tables in the audit log {{ $labels.log }} were or are off.
          action: >-
            `sealane audit check` names the rows that differ. When you know the cause, record that with
            `sealane audit acknowledge`.
      - alert: SealaneAuditNewColumn
        expr: sealane_audit_tables{state="undecided"} > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: The audit log {{ $labels.log }} lacks the values of new columns in {{ $value }} tables.
          action: >-
            `sealane audit status` names the columns. Add each to `omit` or `reveal` in the settings, and
            run `sealane audit attach`.
