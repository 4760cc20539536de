# In each test the series are healthy for 20 minutes and faulty afterwards.
rule_files: [alerts.yml]
evaluation_interval: 1m

tests:
  - interval: 1m
    input_series:
      - {series: 'up{instance="a",job="tandem-node"}', values: 1x20 0x60}
    alert_rule_test:
      - {alertname: TandemDown, eval_time: 20m, exp_alerts: []}
      - alertname: TandemDown
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, job: tandem-node}
            exp_annotations: {summary: "a cannot be scraped. Check its service and the network."}

  - interval: 1m
    input_series:
      - {series: 'process_resident_memory_bytes{instance="a"}', values: 80x20 90x60}
      - {series: 'tandem_memory_limit_bytes{instance="a"}', values: 100x20 100x60}
    alert_rule_test:
      - {alertname: TandemMemoryHigh, eval_time: 20m, exp_alerts: []}
      - alertname: TandemMemoryHigh
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "a uses over 85% of its memory. Add memory or nodes."}

  - interval: 1m
    input_series:
      - {series: 'process_open_fds{instance="a",job="tandem-node"}', values: 70x20 90x60}
      - {series: 'process_max_fds{instance="a",job="tandem-node"}', values: 100x20 100x60}
    alert_rule_test:
      - {alertname: TandemFileDescriptorsHigh, eval_time: 20m, exp_alerts: []}
      - alertname: TandemFileDescriptorsHigh
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, job: tandem-node}
            exp_annotations: {summary: "a uses over 80% of its file descriptors. Raise LimitNOFILE."}

  - interval: 1m
    input_series:
      - {series: 'tandem_groups_leaderless{instance="a"}', values: 0x20 1x60}
    alert_rule_test:
      - {alertname: TandemShardsLeaderless, eval_time: 20m, exp_alerts: []}
      - alertname: TandemShardsLeaderless
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "a hosts shards without a leader. Run tandemctl doctor."}

  - interval: 1m
    input_series:
      - {series: 'tandem_peers_linked{instance="a"}', values: 2x20 1x60}
      - {series: 'tandem_peers{instance="a"}', values: 2x20 2x60}
    alert_rule_test:
      - {alertname: TandemPeerUnreachable, eval_time: 20m, exp_alerts: []}
      - alertname: TandemPeerUnreachable
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "a cannot reach another node. Check that node and the network."}

  - interval: 1m
    input_series:
      - {series: 'tandem_disk_full{instance="a"}', values: 0x20 1x60}
    alert_rule_test:
      - {alertname: TandemDiskFull, eval_time: 20m, exp_alerts: []}
      - alertname: TandemDiskFull
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "The disk of a is full and writes wait. Free some space."}

  - interval: 1m
    input_series:
      - {series: 'tandem_fsync_seconds_bucket{instance="a",le="0.032768"}', values: 0+60x20 1200+0x60}
      - {series: 'tandem_fsync_seconds_bucket{instance="a",le="0.065536"}', values: 0+60x20 1260+60x60}
      - {series: 'tandem_fsync_seconds_bucket{instance="a",le="+Inf"}', values: 0+60x20 1260+60x60}
    alert_rule_test:
      - {alertname: TandemDiskSlow, eval_time: 20m, exp_alerts: []}
      - alertname: TandemDiskSlow
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "Log syncs on a take over 50 ms. Use a faster disk."}

  - interval: 1m
    input_series:
      - {series: 'tandem_tick_lateness_seconds_bucket{instance="a",le="0.065536"}', values: 0+60x20 1200+0x60}
      - {series: 'tandem_tick_lateness_seconds_bucket{instance="a",le="0.131072"}', values: 0+60x20 1260+60x60}
      - {series: 'tandem_tick_lateness_seconds_bucket{instance="a",le="+Inf"}', values: 0+60x20 1260+60x60}
    alert_rule_test:
      - {alertname: TandemProcessorStarved, eval_time: 20m, exp_alerts: []}
      - alertname: TandemProcessorStarved
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "a is short of processor time, so other nodes may suspect it."}

  - interval: 1m
    input_series:
      - {series: 'tandem_groups_repairing{instance="a"}', values: 0x20 1x60}
    alert_rule_test:
      - {alertname: TandemRepairStalled, eval_time: 20m, exp_alerts: []}
      - alertname: TandemRepairStalled
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "a is still repairing a log. Stop no other node meanwhile."}

  - interval: 1m
    input_series:
      - {series: 'tandem_leader_changes_total{instance="a",reason="timeout"}', values: 0+0x20 1+1x60}
      - {series: 'tandem_leader_changes_total{instance="a",reason="transfer"}', values: 0+1x20 21+1x60}
    alert_rule_test:
      - {alertname: TandemLeadersUnstable, eval_time: 20m, exp_alerts: []}
      - alertname: TandemLeadersUnstable
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "a keeps replacing lost leaders. Check the network and the load."}

  - interval: 1m
    input_series:
      - {series: 'tandem_calls_refused_total{instance="a"}', values: 0+0x20 5+5x60}
    alert_rule_test:
      - {alertname: TandemOverloaded, eval_time: 20m, exp_alerts: []}
      - alertname: TandemOverloaded
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "a refuses calls because it is overloaded. Add nodes."}

  - interval: 1m
    input_series:
      - {series: 'tandem_history_held_messages{instance="a"}', values: 3x80}
      - {series: 'tandem_history_unreadable_entities{instance="a"}', values: 0x20 1x60}
    alert_rule_test:
      - {alertname: TandemHistoryNotLoading, eval_time: 20m, exp_alerts: []}
      - alertname: TandemHistoryNotLoading
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "a cannot load a conversation or customer. Check its disk."}

  - interval: 1m
    input_series:
      - {series: 'tandem_clock_offset_seconds{instance="a"}', values: 0.1x20 -0.3x60}
    alert_rule_test:
      - {alertname: TandemClockOffset, eval_time: 20m, exp_alerts: []}
      - alertname: TandemClockOffset
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "The clock of a is off. Check NTP."}

  - interval: 1m
    input_series:
      - {series: 'tandem_certificate_left_seconds{instance="a"}', values: 2678400x20 2505600x60}
    alert_rule_test:
      - {alertname: TandemNodeCertificateExpiring, eval_time: 20m, exp_alerts: []}
      - alertname: TandemNodeCertificateExpiring
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "The node certificate of a expires within 30 days. Renew it."}

  - interval: 1m
    input_series:
      - {series: 'tandem_https_certificate_expiry_timestamp_seconds{instance="a"}', values: 1296000x20 1123200x60}
    alert_rule_test:
      - {alertname: TandemHTTPSCertificateExpiring, eval_time: 20m, exp_alerts: []}
      - alertname: TandemHTTPSCertificateExpiring
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "The HTTPS certificate of a expires within 14 days. Renew it."}

  - interval: 1m
    input_series:
      - {series: 'tandem_authority_expiry_timestamp_seconds{instance="a"}', values: 7862400x20 7689600x60}
    alert_rule_test:
      - {alertname: TandemAuthorityExpiring, eval_time: 20m, exp_alerts: []}
      - alertname: TandemAuthorityExpiring
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "The authority that a trusts expires within 90 days. Replace it."}

  - interval: 1m
    input_series:
      - {series: 'tandem_credential_reload_failing{instance="a"}', values: 0x20 1x60}
    alert_rule_test:
      - {alertname: TandemCredentialReloadFailing, eval_time: 20m, exp_alerts: []}
      - alertname: TandemCredentialReloadFailing
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "a cannot reload a certificate or key set. Read its log."}

  - interval: 1m
    input_series:
      - {series: 'tandem_http_requests_total{instance="a",status="200"}', values: 0+100x20 2100+100x60}
      - {series: 'tandem_http_requests_total{instance="a",status="503"}', values: 0+1x20 30+10x60}
    alert_rule_test:
      - {alertname: TandemNodeErrors, eval_time: 20m, exp_alerts: []}
      - alertname: TandemNodeErrors
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "Over 5% of the requests to a fail. Read its log."}

  - interval: 1m
    input_series:
      - {series: 'tandem_http_requests_total{instance="a",status="429"}', values: 0+10x20 800+600x60}
    alert_rule_test:
      - {alertname: TandemNodeRateLimiting, eval_time: 20m, exp_alerts: []}
      - alertname: TandemNodeRateLimiting
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "a keeps refusing a client with 429. Fix the client or raise the limit."}

  - interval: 1m
    input_series:
      - {series: 'tandem_http_request_seconds_bucket{instance="a",le="0.25"}', values: 0+60x20 1200+0x60}
      - {series: 'tandem_http_request_seconds_bucket{instance="a",le="5"}', values: 0+60x20 1260+60x60}
      - {series: 'tandem_http_request_seconds_bucket{instance="a",le="+Inf"}', values: 0+60x20 1260+60x60}
    alert_rule_test:
      - {alertname: TandemNodeSlow, eval_time: 20m, exp_alerts: []}
      - alertname: TandemNodeSlow
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "Over 1% of the requests to a take more than a second."}

  - interval: 1m
    input_series:
      - {series: 'tandem_queue_longest_wait_seconds{instance="a",queue="sales"}', values: 1000x20 1000x60}
      - {series: 'tandem_queue_connected{instance="a",queue="sales"}', values: 0x20 0x60}
      - {series: 'tandem_agents{instance="a",status="idle"}', values: 0x20 2x60}
    alert_rule_test:
      - {alertname: TandemQueueStalled, eval_time: 20m, exp_alerts: []}
      - alertname: TandemQueueStalled
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, queue: sales}
            exp_annotations: {summary: "Work waits in sales while agents are idle. Check its members and skills."}

  - interval: 1m
    input_series:
      - {series: 'tandem_agents{instance="a",status="notResponding"}', values: 1x20 5x60}
      - {series: 'tandem_agents{instance="a",status="idle"}', values: 9x20 5x60}
    alert_rule_test:
      - {alertname: TandemAgentsNotResponding, eval_time: 20m, exp_alerts: []}
      - alertname: TandemAgentsNotResponding
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Over a quarter of the agents on queue miss their offers. Check their desktops."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_http_requests_total{instance="a",status="200"}', values: 0+100x20 2100+100x60}
      - {series: 'tandem_apps_http_requests_total{instance="a",status="503"}', values: 0+1x20 30+10x60}
    alert_rule_test:
      - {alertname: TandemAppsErrors, eval_time: 20m, exp_alerts: []}
      - alertname: TandemAppsErrors
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "Over 5% of the requests to a fail. Read its log."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_http_requests_total{instance="a",status="429"}', values: 0+10x20 800+600x60}
    alert_rule_test:
      - {alertname: TandemAppsRateLimiting, eval_time: 20m, exp_alerts: []}
      - alertname: TandemAppsRateLimiting
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "a keeps refusing a client with 429. Fix the client or raise the limit."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_database_up{instance="a"}', values: 1x20 0x60}
    alert_rule_test:
      - {alertname: TandemDatabaseDown, eval_time: 20m, exp_alerts: []}
      - alertname: TandemDatabaseDown
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "a cannot write to PostgreSQL, so channels refuse new messages."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_asterisk_up{instance="a"}', values: 1x20 0x60}
    alert_rule_test:
      - {alertname: TandemAsteriskDown, eval_time: 20m, exp_alerts: []}
      - alertname: TandemAsteriskDown
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "a cannot reach Asterisk, so new phone calls fail."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_database_waiting{instance="a"}', values: 0x20 4x60}
    alert_rule_test:
      - {alertname: TandemDatabasePoolExhausted, eval_time: 20m, exp_alerts: []}
      - alertname: TandemDatabasePoolExhausted
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "Requests on a wait for PostgreSQL. Raise database.connections."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_cluster_up{instance="a"}', values: 1x20 0x60}
    alert_rule_test:
      - {alertname: TandemClusterUnreachable, eval_time: 20m, exp_alerts: []}
      - alertname: TandemClusterUnreachable
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "a receives no events from the nodes. Run tandemctl doctor."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_jobs{instance="a",state="dead"}', values: 0x20 1x60}
      - {series: 'tandem_apps_jobs{instance="a",state="pending"}', values: 5x20 5x60}
    alert_rule_test:
      - {alertname: TandemJobsFailed, eval_time: 20m, exp_alerts: []}
      - alertname: TandemJobsFailed
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Jobs have failed for good. See last_error in the table jobs."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_job_delay_seconds{instance="a"}', values: 10x20 400x60}
    alert_rule_test:
      - {alertname: TandemJobsDelayed, eval_time: 20m, exp_alerts: []}
      - alertname: TandemJobsDelayed
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "A job has been due for over five minutes. Check that an instance runs its part."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_unrouted_age_seconds{instance="a"}', values: 30x20 60+60x20}
    alert_rule_test:
      - {alertname: TandemMessagesUnrouted, eval_time: 20m, exp_alerts: []}
      - alertname: TandemMessagesUnrouted
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "A customer's message has not reached a queue for three minutes. See the channels' page and the log."

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_feed_state{instance="a",consumer="erasure",state="consuming"}', values: 1x20 0x60}
    alert_rule_test:
      - {alertname: TandemFeedNotConsumed, eval_time: 20m, exp_alerts: []}
      - alertname: TandemFeedNotConsumed
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: critical, consumer: erasure}
            exp_annotations: {summary: "No instance runs the consumer erasure. Check the logs and the version floor."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_feed_lag_seconds{instance="a",consumer="erasure"}', values: 5x20 400x60}
    alert_rule_test:
      - {alertname: TandemFeedLagging, eval_time: 20m, exp_alerts: []}
      - alertname: TandemFeedLagging
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, consumer: erasure}
            exp_annotations: {summary: "The consumer erasure is over five minutes behind the cluster."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_webhook_deliveries{instance="a",webhook="crm",state="dead"}', values: 0x20 2x60}
    alert_rule_test:
      - {alertname: TandemWebhookDeadLetters, eval_time: 20m, exp_alerts: []}
      - alertname: TandemWebhookDeadLetters
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, webhook: crm}
            exp_annotations: {summary: "The webhook crm has dead letters. Fix its receiver, then redeliver them."}
