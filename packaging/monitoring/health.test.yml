# Tests of the group tandem-health. Each series is one level too low at first, and has a spike that is too short.
rule_files: [alerts.yml]

tests:
  - interval: 1m
    input_series:
      - {series: 'tandem_disk_bytes{instance="a"}', values: 1000x30}
      - {series: 'tandem_disk_free_bytes{instance="a"}', values: 100x9 99 100x3 99x10}
    alert_rule_test:
      - {alertname: TandemNodeDiskLow, eval_time: 10m, exp_alerts: []}
      - alertname: TandemNodeDiskLow
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "The data disk of a is over 90% full. Free some space."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="unsent"}', values: 2x9 3 2x3 3x10}
    alert_rule_test:
      - {alertname: TandemRepliesUnsent, eval_time: 10m, exp_alerts: []}
      - alertname: TandemRepliesUnsent
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "A reply has not left for five minutes. Test its channel account."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="channels"}', values: 3x9 4 3x3 4x10}
    alert_rule_test:
      - {alertname: TandemChannelFailing, eval_time: 10m, exp_alerts: []}
      - alertname: TandemChannelFailing
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "A channel account keeps failing. Its page shows the cause."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="events"}', values: 2x9 3 2x3 3x10}
    alert_rule_test:
      - {alertname: TandemEventsUnconsumed, eval_time: 10m, exp_alerts: []}
      - alertname: TandemEventsUnconsumed
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "An event has waited for two minutes. Run tandemctl doctor."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="failing-events"}', values: 2x9 3 2x3 3x10}
    alert_rule_test:
      - {alertname: TandemEventsFailing, eval_time: 10m, exp_alerts: []}
      - alertname: TandemEventsFailing
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "A consumer has set an event aside. The log names its record."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="files"}', values: 3x9 4 3x3 4x10}
    alert_rule_test:
      - {alertname: TandemFileStoreDown, eval_time: 10m, exp_alerts: []}
      - alertname: TandemFileStoreDown
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "a cannot store files. Check space and credentials."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="connections"}', values: 2x9 3 2x3 3x10}
    alert_rule_test:
      - {alertname: TandemDatabaseConnectionsLow, eval_time: 10m, exp_alerts: []}
      - alertname: TandemDatabaseConnectionsLow
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "PostgreSQL is short of connections. Raise its limit."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="replication"}', values: 2x9 3 2x3 3x10}
    alert_rule_test:
      - {alertname: TandemStandbyDegraded, eval_time: 10m, exp_alerts: []}
      - alertname: TandemStandbyDegraded
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "A standby is missing or behind. Stop no other machine."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="replication"}', values: 3x9 4 3x3 4x10}
    alert_rule_test:
      - {alertname: TandemReplicationUnsafe, eval_time: 10m, exp_alerts: []}
      - alertname: TandemReplicationUnsafe
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "PostgreSQL has no synchronous standby. Start or configure one."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="etcd"}', values: 2x9 3 2x3 3x10}
    alert_rule_test:
      - {alertname: TandemEtcdMemberDown, eval_time: 10m, exp_alerts: []}
      - alertname: TandemEtcdMemberDown
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "An etcd member fails. Start it, and stop no other machine."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="etcd"}', values: 3x9 4 3x3 4x10}
    alert_rule_test:
      - {alertname: TandemEtcdQuorumLost, eval_time: 10m, exp_alerts: []}
      - alertname: TandemEtcdQuorumLost
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "PostgreSQL cannot fail over. Start the etcd members."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="etcd"}', values: 3x21}
      - {series: 'tandem_apps_health_level{instance="b",check="etcd"}', values: 0x10 3x10}
    alert_rule_test:
      - {alertname: TandemEtcdQuorumLost, eval_time: 10m, exp_alerts: []}
      - alertname: TandemEtcdQuorumLost
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "PostgreSQL cannot fail over. Start the etcd members."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="backup"}', values: 2x9 3 2x3 3x10}
    alert_rule_test:
      - {alertname: TandemBackupOverdue, eval_time: 10m, exp_alerts: []}
      - alertname: TandemBackupOverdue
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "A backup is late or has failed. Read the log of tandem-backup."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="disk"}', values: 2x9 3 2x3 3x10}
    alert_rule_test:
      - {alertname: TandemDiskLow, eval_time: 10m, exp_alerts: []}
      - alertname: TandemDiskLow
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "A disk of a is over 90% full. Free some space."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="disk"}', values: 3x9 4 3x3 4x10}
    alert_rule_test:
      - {alertname: TandemDiskAlmostFull, eval_time: 10m, exp_alerts: []}
      - alertname: TandemDiskAlmostFull
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "A disk of a is over 97% full. Free some space now."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="certificates"}', values: 2x9 3 2x3 3x10}
    alert_rule_test:
      - {alertname: TandemCertificateExpiring, eval_time: 10m, exp_alerts: []}
      - alertname: TandemCertificateExpiring
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "A certificate on a needs renewal. Run tandemctl doctor."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="instances"}', values: 2x9 3 2x3 3x10}
    alert_rule_test:
      - {alertname: TandemInstanceMissing, eval_time: 10m, exp_alerts: []}
      - alertname: TandemInstanceMissing
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "An instance of tandem-apps does not report. Start it."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="notifications"}', values: 2x9 3 2x3 3x10}
    alert_rule_test:
      - {alertname: TandemAlertsUndelivered, eval_time: 10m, exp_alerts: []}
      - alertname: TandemAlertsUndelivered
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "An alert destination fails. Correct it, and send a test."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="lost-writes"}', values: 2x9 3 2x3 3x10}
    alert_rule_test:
      - {alertname: TandemDatabaseLostWrites, eval_time: 10m, exp_alerts: []}
      - alertname: TandemDatabaseLostWrites
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "The database has lost writes. See /admin/recovery."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="doubtful-erasures"}', values: 2x9 3 2x3 3x10}
    alert_rule_test:
      - {alertname: TandemErasuresDoubtful, eval_time: 10m, exp_alerts: []}
      - alertname: TandemErasuresDoubtful
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "A missed erasure may cover stored data. Run tandemctl doctor."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="wal"}', values: 2x9 3 2x3 3x10}
    alert_rule_test:
      - {alertname: TandemWriteAheadLogGrowing, eval_time: 10m, exp_alerts: []}
      - alertname: TandemWriteAheadLogGrowing
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "A replication slot or a failing archive retains WAL. Run tandemctl doctor."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="clock"}', values: 2x9 3 2x3 3x10}
    alert_rule_test:
      - {alertname: TandemInstanceClockWrong, eval_time: 10m, exp_alerts: []}
      - alertname: TandemInstanceClockWrong
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "An instance's clock differs from the nodes'. Run tandemctl doctor."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="database-login"}', values: 3x9 4 3x3 4x10}
    alert_rule_test:
      - {alertname: TandemDatabaseLoginFails, eval_time: 10m, exp_alerts: []}
      - alertname: TandemDatabaseLoginFails
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "PostgreSQL refuses new connections. Run tandemctl doctor."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="failover"}', values: 2x9 3 2x3 3x10}
    alert_rule_test:
      - {alertname: TandemFailoverPaused, eval_time: 10m, exp_alerts: []}
      - alertname: TandemFailoverPaused
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Patroni is paused. Run tandem-patronictl resume."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_health_level{instance="a",check="encoding"}', values: 2x9 3 2x3 3x10}
    alert_rule_test:
      - {alertname: TandemDatabaseEncodingWrong, eval_time: 10m, exp_alerts: []}
      - alertname: TandemDatabaseEncodingWrong
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "The database is not UTF8. Run tandemctl doctor."}

  - interval: 1m
    input_series:
      - {series: 'tandem_apps_admission_refused_total{instance="a",class="new_work"}', values: 0x9 1+5x15}
    alert_rule_test:
      - {alertname: TandemNewWorkRefused, eval_time: 11m, exp_alerts: []}
      - alertname: TandemNewWorkRefused
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, class: new_work}
            exp_annotations: {summary: "a refuses new work because it is overloaded."}
