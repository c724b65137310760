# Each alert has a runbook with the same name in deploy/runbooks; a test checks this.
groups:
  - name: sluice
    rules:
      - alert: SluiceNodeDown
        expr: up{job="sluice"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is down; its tablets may not survive another failure"
          runbook: deploy/runbooks/SluiceNodeDown.md

      - alert: SluiceMajorityLost
        # Suspended nodes have no vote, so the catalog may have a leader all the same.
        expr: >-
          sum(up{job="sluice"}) <= count(up{job="sluice"}) / 2
          unless max(sluice_tablet_leading{job="sluice", tablet="t0"}) == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "the majority of nodes is lost; messages cannot be sent or received"
          runbook: deploy/runbooks/SluiceMajorityLost.md

      # Looks back a day for the tablets, because one whose nodes are all down has no current series.
      - alert: SluiceTabletWithoutLeader
        expr: >-
          max by (tablet) (max_over_time(sluice_tablet_leading{job="sluice"}[1d]))
          unless max by (tablet) (sluice_tablet_leading{job="sluice"}) == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "tablet {{ $labels.tablet }} has no leader; its queues, topics and shards are unavailable"
          runbook: deploy/runbooks/SluiceTabletWithoutLeader.md

      - alert: SluiceNodeNotReady
        expr: sluice_node_ready == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} is running but not ready; /readyz returns the reasons"
          runbook: deploy/runbooks/SluiceNodeNotReady.md

      - alert: SluiceReplicaBehind
        expr: >-
          max_over_time(sluice_tablet_stalled_seconds[5m]) > 20
          or (max by (tablet) (sluice_tablet_applied) - on (tablet) group_right sluice_tablet_applied > 2000)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: >-
            the replica of tablet {{ $labels.tablet }} on {{ $labels.node }} is stalled or far behind its leader;
            the tablet may not survive another failure
          runbook: deploy/runbooks/SluiceReplicaBehind.md

      - alert: SluiceNodeRestarts
        expr: changes(process_start_time_seconds{job="sluice"}[15m]) > 2
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} restarted {{ $value }} times in 15 minutes"
          runbook: deploy/runbooks/SluiceNodeRestarts.md

      - alert: SluiceDiskLow
        expr: disk_free_bytes{job="sluice"} < 1073741824 or disk_free_bytes{job="sluice"} / disk_total_bytes{job="sluice"} < 0.05
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} is low on disk space: {{ $value }} free (bytes, or fraction of the disk)"
          runbook: deploy/runbooks/SluiceDiskLow.md

      - alert: SluiceDiskFull
        expr: max(sluice_disk_full{job="sluice"}) == 1
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: "too many disks are nearly full: sends are rejected, receives and deletes still work"
          runbook: deploy/runbooks/SluiceDiskFull.md

      - alert: SluiceElections
        expr: sum by (tablet) (increase(ratis_leader_election_electionCount{job="sluice"}[15m])) > 6
        labels: {severity: warning}
        annotations:
          summary: "tablet {{ $labels.tablet }} elects new leaders too often"
          runbook: deploy/runbooks/SluiceElections.md

      - alert: SluiceDiskSlow
        expr: sluice_disk_slow{job="sluice"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.node }} is far slower than the others, so the node leads no tablets"
          runbook: deploy/runbooks/SluiceDiskSlow.md

      - alert: SluiceNodeUnfit
        expr: sluice_node_unfit{job="sluice"} == 1 unless sluice_disk_slow{job="sluice"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} cannot commit or has broken connections, so it leads only where no other can"
          runbook: deploy/runbooks/SluiceNodeUnfit.md

      - alert: SluiceSlowLog
        expr: >-
          rate(ratis_log_worker_flushTime_seconds_sum{job="sluice"}[5m])
          / (rate(ratis_log_worker_flushTime_seconds_count{job="sluice"}[5m]) > 0.1) > 0.05
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "log fsync of tablet {{ $labels.tablet }} on {{ $labels.node }} takes {{ $value }} s on average"
          runbook: deploy/runbooks/SluiceSlowLog.md

      - alert: SluiceLogDropped
        expr: increase(sluice_log_dropped_lines_total{job="sluice"}[5m]) > 0 or sluice_log_stalled{job="sluice"} == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} cannot write its log, because its output is not read"
          runbook: deploy/runbooks/SluiceLogDropped.md

      - alert: SluiceBackPressure
        expr: sum by (node) (rate(sluice_api_calls_total{job="sluice", code="RESOURCE_EXHAUSTED"}[5m])) > 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} rejects {{ $value }} calls per second because of overload, a rate limit or a full disk"
          runbook: deploy/runbooks/SluiceBackPressure.md

      - alert: SluiceCallsFail
        expr: >-
          sum by (node) (rate(sluice_api_calls_total{job="sluice", code=~"UNAVAILABLE|DEADLINE_EXCEEDED|INTERNAL|UNKNOWN"}[5m]))
          / sum by (node) (rate(sluice_api_calls_total{job="sluice"}[5m])) > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} fails a fraction of {{ $value }} of all calls with server errors"
          runbook: deploy/runbooks/SluiceCallsFail.md

      - alert: SluiceQueueOld
        expr: max by (account, queue) (sluice_queue_oldest_age_seconds{job="sluice"}) > 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the oldest message in queue {{ $labels.queue }} is {{ $value }} s old"
          runbook: deploy/runbooks/SluiceQueueOld.md

      - alert: SluiceQueueNearLimit
        expr: max by (account, queue) (sluice_queue_limit_used_ratio{job="sluice"}) >= 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "queue {{ $labels.queue }} is at {{ $value | humanizePercentage }} of its limit"
          runbook: deploy/runbooks/SluiceQueueNearLimit.md

      - alert: SluiceAccountNearQuota
        expr: >-
          label_replace(max by (account) (sluice_account_bytes{job="sluice"}
          / sluice_account_bytes_limit{job="sluice"}), "quota", "bytes", "", "") >= 0.8
          or label_replace(max by (account) (sluice_account_resources{job="sluice"}
          / sluice_account_resources_limit{job="sluice"}), "quota", "resources", "", "") >= 0.8
          or label_replace(max by (account) (sluice_account_pipes{job="sluice"}
          / sluice_account_pipes_limit{job="sluice"}), "quota", "pipes", "", "") >= 0.8
          or label_replace(max by (account) (sluice_account_shards{job="sluice"}
          / sluice_account_shards_limit{job="sluice"}), "quota", "shards", "", "") >= 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            account {{ $labels.account }} is at {{ $value | humanizePercentage }} of its quota on {{ $labels.quota }}
          runbook: deploy/runbooks/SluiceAccountNearQuota.md

      - alert: SluiceHeapFull
        expr: >-
          sum by (node) (jvm_gc_live_data_size_bytes{job="sluice"})
          / sum by (node) (jvm_gc_max_data_size_bytes{job="sluice"}) > 0.85
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}: a fraction of {{ $value }} of the old generation is in use after GC"
          runbook: deploy/runbooks/SluiceHeapFull.md

      - alert: SluiceFilesLow
        expr: process_files_open_files{job="sluice"} / process_files_max_files{job="sluice"} > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} uses a fraction of {{ $value }} of its file descriptors"
          runbook: deploy/runbooks/SluiceFilesLow.md

      - alert: SluiceCertificateEnds
        expr: >-
          sluice_tls_certificate_expiry_seconds{job="sluice"} - time() < 14 * 86400
          or sluice_tls_files_bad{job="sluice"} == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}: certificate for {{ $labels.use }} expires soon, or its new files are invalid"
          runbook: deploy/runbooks/SluiceCertificateEnds.md

      - alert: SluiceClockOff
        expr: >-
          abs(sluice_node_clock_difference_seconds{job="sluice"}) > 1
          or max by (node) (sluice_tablet_time_ahead_seconds{job="sluice"}) > 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}: the system clock, or the time in its queues, is off by {{ $value }} s"
          runbook: deploy/runbooks/SluiceClockOff.md

      - alert: SluiceTopicDrops
        expr: sum(increase(sluice_topic_deliveries_total{job="sluice", outcome=~"dropped|failed"}[10m])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} messages of topics have reached neither their subscriber nor a dead-letter queue"
          runbook: deploy/runbooks/SluiceTopicDrops.md

      - alert: SluiceEndpointsBehind
        expr: sum(sluice_topic_outbound_waiting{job="sluice"}) > 10000
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} deliveries wait for HTTP, email, SMS or push endpoints"
          runbook: deploy/runbooks/SluiceEndpointsBehind.md

      - alert: SluiceStreamReaderBehind
        expr: max(sluice_stream_read_lag_seconds_max{job="sluice"}) > 43200
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "a reader of a stream is {{ $value }} seconds behind"
          runbook: deploy/runbooks/SluiceStreamReaderBehind.md

      - alert: SluiceConsumerGroupBehind
        expr: max by (account, stream, group) (sluice_stream_group_lag_seconds{job="sluice"}) > 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "group {{ $labels.group }} of {{ $labels.stream }} is {{ $value }} seconds behind"
          runbook: deploy/runbooks/SluiceConsumerGroupBehind.md

      - alert: SluicePipeStuck
        expr: max by (account, kind, source, pipe) (sluice_pipe_stuck_seconds{job="sluice"}) > 600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "pipe {{ $labels.pipe }} of the {{ $labels.kind }} {{ $labels.source }} delivers nothing"
          runbook: deploy/runbooks/SluicePipeStuck.md

      - alert: SluicePipeMissedRecords
        expr: sum by (account, source, pipe) (increase(sluice_pipe_expired_records_total{job="sluice"}[1h])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} records of {{ $labels.source }} expired before {{ $labels.pipe }} got them"
          runbook: deploy/runbooks/SluicePipeMissedRecords.md

      - alert: SluiceBackupOld
        expr: >-
          time() - topk(1, sluice_backup_last_timestamp_seconds{job="sluice"} > 0)
          > 26 * 3600 - 25.5 * 3600 * sluice_backup_follows{job="sluice"}
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The newest restore point is {{ $value | humanizeDuration }} old"
          runbook: deploy/runbooks/SluiceBackupOld.md
      - alert: SluiceReplicaDamaged
        expr: increase(sluice_replica_rebuilds_total{job="sluice"}[1h]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} found a damaged file of a replica; outcome: {{ $labels.outcome }}"
          runbook: deploy/runbooks/SluiceReplicaDamaged.md
      - alert: SluiceSegmentDamaged
        expr: increase(sluice_segment_repairs_total{job="sluice"}[1h]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} found damaged records of streams; outcome: {{ $labels.outcome }}"
          runbook: deploy/runbooks/SluiceSegmentDamaged.md
      - alert: SluiceUnderReplicated
        expr: max(sluice_placement_under_replicated{job="sluice"}) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} tablets lack a replica"
          runbook: deploy/runbooks/SluiceUnderReplicated.md
      - alert: SluiceTierBehind
        expr: sluice_tier_overdue_seconds{job="sluice"} > 300 or sluice_tier_waiting_bytes{job="sluice"} > 10e9
          or increase(sluice_tier_requests_total{job="sluice",operation="put",outcome="failed"}[5m]) > 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} does not get its records into the tier"
          runbook: deploy/runbooks/SluiceTierBehind.md
      - alert: SluiceTierUnreadable
        expr: increase(sluice_tier_requests_total{job="sluice",operation="get",outcome="failed"}[5m]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} cannot read tiered records"
          runbook: deploy/runbooks/SluiceTierUnreadable.md
      - alert: SluiceTierProblem
        expr: sluice_tier_problems{job="sluice"} > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has a problem with the tier"
          runbook: deploy/runbooks/SluiceTierProblem.md
      - alert: SluiceUnreadable
        expr: increase(sluice_unreadable_total{job="sluice"}[5m]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} cannot read stored messages or records"
          runbook: deploy/runbooks/SluiceUnreadable.md
      - alert: SluiceKeyFileBad
        expr: sluice_encryption_file_bad{job="sluice"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The key file of {{ $labels.node }} is unreadable or lacks a key"
          runbook: deploy/runbooks/SluiceKeyFileBad.md
