# Alert rules for one Tandem installation. After a change, run: promtool test rules *.test.yml
groups:
  - name: tandem-processes
    rules:
      - alert: TandemDown
        expr: up{job=~"tandem-(node|apps)"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped. Check its service and the network."

      - alert: TandemMemoryHigh
        expr: process_resident_memory_bytes / tandem_memory_limit_bytes > 0.85
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses over 85% of its memory. Add memory or nodes."

      - alert: TandemFileDescriptorsHigh
        expr: process_open_fds{job=~"tandem-(node|apps)"} / process_max_fds > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses over 80% of its file descriptors. Raise LimitNOFILE."

  - name: tandem-cluster
    rules:
      - alert: TandemShardsLeaderless
        expr: tandem_groups_leaderless > 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} hosts shards without a leader. Run tandemctl doctor."

      - alert: TandemPeerUnreachable
        expr: tandem_peers_linked < tandem_peers
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot reach another node. Check that node and the network."

      - alert: TandemDiskFull
        expr: tandem_disk_full == 1
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} is full and writes wait. Free some space."

      - alert: TandemNodeDiskLow
        expr: tandem_disk_free_bytes < clamp_max(0.1 * tandem_disk_bytes, 20e9)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The data disk of {{ $labels.instance }} is over 90% full. Free some space."

      - alert: TandemDiskSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(tandem_fsync_seconds_bucket[5m]))) > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Log syncs on {{ $labels.instance }} take over 50 ms. Use a faster disk."

      - alert: TandemProcessorStarved
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(tandem_tick_lateness_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is short of processor time, so other nodes may suspect it."

      - alert: TandemRepairStalled
        expr: tandem_groups_repairing > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is still repairing a log. Stop no other node meanwhile."

      - alert: TandemLeadersUnstable
        expr: sum by (instance) (rate(tandem_leader_changes_total{reason=~"timeout|hint"}[5m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps replacing lost leaders. Check the network and the load."

      - alert: TandemOverloaded
        expr: sum by (instance) (rate(tandem_calls_refused_total[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses calls because it is overloaded. Add nodes."

      - alert: TandemHistoryNotLoading
        expr: tandem_history_unreadable_entities > 0 or tandem_history_held_messages > 100
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot load a conversation or customer. Check its disk."

      - alert: TandemClockOffset
        expr: abs(tandem_clock_offset_seconds) > 0.25 or abs(tandem_wall_clock_offset_seconds) > 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} is off. Check NTP."

      - alert: TandemNodeCertificateExpiring
        expr: tandem_certificate_left_seconds < 30 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The node certificate of {{ $labels.instance }} expires within 30 days. Renew it."

      - alert: TandemHTTPSCertificateExpiring
        expr: tandem_https_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The HTTPS certificate of {{ $labels.instance }} expires within 14 days. Renew it."

      - alert: TandemAuthorityExpiring
        expr: tandem_authority_expiry_timestamp_seconds - time() < 90 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The authority that {{ $labels.instance }} trusts expires within 90 days. Replace it."

      - alert: TandemCredentialReloadFailing
        expr: tandem_credential_reload_failing > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot reload a certificate or key set. Read its log."

      - alert: TandemNodeErrors
        expr: >-
          sum by (instance) (rate(tandem_http_requests_total{status=~"5.."}[5m]))
          / sum by (instance) (rate(tandem_http_requests_total[5m])) > 0.05
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Over 5% of the requests to {{ $labels.instance }} fail. Read its log."

      - alert: TandemNodeRateLimiting
        expr: sum by (instance) (rate(tandem_http_requests_total{status="429"}[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps refusing a client with 429. Fix the client or raise the limit."

      - alert: TandemNodeSlow
        expr: >-
          histogram_quantile(0.99, sum by (instance, le) (rate(tandem_http_request_seconds_bucket{route!="GET /feed"}[5m]))) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Over 1% of the requests to {{ $labels.instance }} take more than a second."

  - name: tandem-routing
    rules:
      - alert: TandemQueueStalled
        expr: >-
          max by (queue) (tandem_queue_longest_wait_seconds) > 900
          and max by (queue) (tandem_queue_connected) == 0
          and on () sum(tandem_agents{status="idle"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Work waits in {{ $labels.queue }} while agents are idle. Check its members and skills."

      - alert: TandemAgentsNotResponding
        expr: sum(tandem_agents{status="notResponding"}) / sum(tandem_agents{status!="offQueue"}) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Over a quarter of the agents on queue miss their offers. Check their desktops."

  - name: tandem-applications
    rules:
      - alert: TandemAppsErrors
        expr: >-
          sum by (instance) (rate(tandem_apps_http_requests_total{status=~"5.."}[5m]))
          / sum by (instance) (rate(tandem_apps_http_requests_total[5m])) > 0.05
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Over 5% of the requests to {{ $labels.instance }} fail. Read its log."

      - alert: TandemAppsRateLimiting
        expr: sum by (instance) (rate(tandem_apps_http_requests_total{status="429"}[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps refusing a client with 429. Fix the client or raise the limit."

      - alert: TandemDatabaseDown
        expr: tandem_apps_database_up == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot write to PostgreSQL, so channels refuse new messages."

      - alert: TandemDatabasePoolExhausted
        expr: tandem_apps_database_waiting > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Requests on {{ $labels.instance }} wait for PostgreSQL. Raise database.connections."

      - alert: TandemClusterUnreachable
        expr: tandem_apps_cluster_up == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} receives no events from the nodes. Run tandemctl doctor."

      - alert: TandemAsteriskDown
        expr: tandem_apps_asterisk_up == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot reach Asterisk, so new phone calls fail."

      - alert: TandemJobsFailed
        expr: max(tandem_apps_jobs{state=~"dead|unknown"}) > 0
        labels: {severity: warning}
        annotations:
          summary: "Jobs have failed for good. See last_error in the table jobs."

      - alert: TandemJobsDelayed
        expr: max(tandem_apps_job_delay_seconds) > 300
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A job has been due for over five minutes. Check that an instance runs its part."

      - alert: TandemMessagesUnrouted
        expr: max(tandem_apps_unrouted_age_seconds) > 180
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "A customer's message has not reached a queue for three minutes. See the channels' page and the log."

      - alert: TandemFeedNotConsumed
        expr: max by (consumer) (tandem_apps_feed_state{state="consuming"}) == 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "No instance runs the consumer {{ $labels.consumer }}. Check the logs and the version floor."

      - alert: TandemFeedLagging
        expr: max by (consumer) (tandem_apps_feed_lag_seconds) > 300
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The consumer {{ $labels.consumer }} is over five minutes behind the cluster."

      - alert: TandemWebhookDeadLetters
        expr: max by (webhook) (tandem_apps_webhook_deliveries{state="dead"}) > 0
        labels: {severity: warning}
        annotations:
          summary: "The webhook {{ $labels.webhook }} has dead letters. Fix its receiver, then redeliver them."

  # Levels: 0 ok, 1 note, 2 unknown, 3 warning, 4 critical. The thresholds are those of the status page.
  - name: tandem-health
    rules:
      - alert: TandemRepliesUnsent
        expr: max(tandem_apps_health_level{check="unsent"}) >= 3
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "A reply has not left for five minutes. Test its channel account."

      - alert: TandemChannelFailing
        expr: max(tandem_apps_health_level{check="channels"}) == 4
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "A channel account keeps failing. Its page shows the cause."

      - alert: TandemEventsUnconsumed
        expr: max(tandem_apps_health_level{check="events"}) >= 3
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "An event has waited for two minutes. Run tandemctl doctor."

      - alert: TandemEventsFailing
        expr: max(tandem_apps_health_level{check="failing-events"}) >= 3
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A consumer has set an event aside. The log names its record."

      - alert: TandemNewWorkRefused
        expr: >-
          rate(tandem_apps_admission_refused_total{class="new_work"}[2m]) > 0
          or rate(tandem_admission_refused_total{class="new_work"}[2m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses new work because it is overloaded."

      - alert: TandemFileStoreDown
        expr: max by (instance) (tandem_apps_health_level{check="files"}) == 4
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot store files. Check space and credentials."

      - alert: TandemDatabaseConnectionsLow
        expr: max(tandem_apps_health_level{check="connections"}) >= 3
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "PostgreSQL is short of connections. Raise its limit."

      - alert: TandemDatabaseLoginFails
        expr: max(tandem_apps_health_level{check="database-login"}) == 4
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "PostgreSQL refuses new connections. Run tandemctl doctor."

      - alert: TandemStandbyDegraded
        expr: max(tandem_apps_health_level{check="replication"}) == 3
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A standby is missing or behind. Stop no other machine."

      - alert: TandemReplicationUnsafe
        expr: max(tandem_apps_health_level{check="replication"}) == 4
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "PostgreSQL has no synchronous standby. Start or configure one."

      - alert: TandemEtcdMemberDown
        expr: max(tandem_apps_health_level{check="etcd"}) == 3
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "An etcd member fails. Start it, and stop no other machine."

      - alert: TandemEtcdQuorumLost
        expr: >-
          max(tandem_apps_health_level{check="etcd"}) == 4
          or (min(tandem_apps_health_level{check="etcd"}) == 3 and count(tandem_apps_health_level{check="etcd"}) > 1)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "PostgreSQL cannot fail over. Start the etcd members."

      - alert: TandemFailoverPaused
        expr: max(tandem_apps_health_level{check="failover"}) >= 3
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Patroni is paused. Run tandem-patronictl resume."

      - alert: TandemDatabaseEncodingWrong
        expr: max(tandem_apps_health_level{check="encoding"}) >= 3
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The database is not UTF8. Run tandemctl doctor."

      - alert: TandemBackupOverdue
        expr: max(tandem_apps_health_level{check="backup"}) >= 3
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A backup is late or has failed. Read the log of tandem-backup."

      - alert: TandemDiskLow
        expr: max by (instance) (tandem_apps_health_level{check="disk"}) == 3
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A disk of {{ $labels.instance }} is over 90% full. Free some space."

      - alert: TandemDiskAlmostFull
        expr: max by (instance) (tandem_apps_health_level{check="disk"}) == 4
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "A disk of {{ $labels.instance }} is over 97% full. Free some space now."

      - alert: TandemCertificateExpiring
        expr: max by (instance) (tandem_apps_health_level{check="certificates"}) >= 3
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A certificate on {{ $labels.instance }} needs renewal. Run tandemctl doctor."

      - alert: TandemWriteAheadLogGrowing
        expr: max(tandem_apps_health_level{check="wal"}) >= 3
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A replication slot or a failing archive retains WAL. Run tandemctl doctor."

      - alert: TandemInstanceClockWrong
        expr: max(tandem_apps_health_level{check="clock"}) >= 3
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "An instance's clock differs from the nodes'. Run tandemctl doctor."

      - alert: TandemInstanceMissing
        expr: max(tandem_apps_health_level{check="instances"}) >= 3
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "An instance of tandem-apps does not report. Start it."

      - alert: TandemAlertsUndelivered
        expr: max(tandem_apps_health_level{check="notifications"}) >= 3
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "An alert destination fails. Correct it, and send a test."

      - alert: TandemDatabaseLostWrites
        expr: max(tandem_apps_health_level{check="lost-writes"}) >= 3
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The database has lost writes. See /admin/recovery."

      - alert: TandemErasuresDoubtful
        expr: max(tandem_apps_health_level{check="doubtful-erasures"}) >= 3
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A missed erasure may cover stored data. Run tandemctl doctor."
