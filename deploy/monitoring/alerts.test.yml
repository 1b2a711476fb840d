# Each alert fires for the instance "bad" and not for "good", and is silent at another moment. One value a minute.
rule_files:
  - alerts.yml

tests:
  - interval: 1m
    input_series:
      - { series: 'up{job="hub", instance="bad"}', values: 1 1 0x10 }
      - { series: 'up{job="hub", instance="good"}', values: 1 0 1x10 }
    alert_rule_test:
      - { alertname: HubDown, eval_time: 2m, exp_alerts: [] }
      - alertname: HubDown
        eval_time: 4m
        exp_alerts:
          - exp_labels: { severity: critical, job: hub, instance: bad }
            exp_annotations:
              summary: "bad does not answer, or refuses the token. Look at its log, and start it again."

  - interval: 1m
    input_series:
      - { series: 'up{job="hub", instance="bad"}', values: 1 1 1 stale }
    alert_rule_test:
      - { alertname: HubMissing, eval_time: 2m, exp_alerts: [] }
      - alertname: HubMissing
        eval_time: 6m
        exp_alerts:
          - exp_labels: { severity: critical, job: hub }
            exp_annotations:
              summary: "Prometheus finds no hub at all."

  - interval: 1m
    input_series:
      - { series: 'hub_database_writable{job="hub", instance="bad"}', values: 1 1 0x10 }
      - { series: 'hub_database_writable{job="hub", instance="good"}', values: 1 0 1x10 }
    alert_rule_test:
      - { alertname: HubDatabaseNotWritable, eval_time: 2m, exp_alerts: [] }
      - alertname: HubDatabaseNotWritable
        eval_time: 4m
        exp_alerts:
          - exp_labels: { severity: critical, job: hub, instance: bad }
            exp_annotations:
              summary: "bad cannot write to the database, so nobody can post there."

  - interval: 1m
    input_series:
      - { series: 'hub_journal_refused_total{job="hub", instance="bad"}', values: 0+5x10 }
      - { series: 'hub_journal_refused_total{job="hub", instance="good"}', values: 0 5x10 }
    alert_rule_test:
      - { alertname: HubJournalRefusing, eval_time: 1m, exp_alerts: [] }
      - alertname: HubJournalRefusing
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: critical, job: hub, instance: bad }
            exp_annotations:
              summary: "bad keeps refusing changes, because the database is away or too slow."

  - interval: 1m
    input_series:
      - { series: 'hub_journal_duration_milliseconds_bucket{job="hub", instance="bad", le="100"}', values: 0+90x30 }
      - { series: 'hub_journal_duration_milliseconds_bucket{job="hub", instance="bad", le="1000"}', values: 0+100x30 }
      - { series: 'hub_journal_duration_milliseconds_bucket{job="hub", instance="bad", le="+Inf"}', values: 0+100x30 }
      - { series: 'hub_journal_duration_milliseconds_bucket{job="hub", instance="good", le="100"}', values: 0+100x30 }
      - { series: 'hub_journal_duration_milliseconds_bucket{job="hub", instance="good", le="1000"}', values: 0+100x30 }
      - { series: 'hub_journal_duration_milliseconds_bucket{job="hub", instance="good", le="+Inf"}', values: 0+100x30 }
    alert_rule_test:
      - { alertname: HubJournalSlow, eval_time: 5m, exp_alerts: [] }
      - alertname: HubJournalSlow
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: warning, instance: bad }
            exp_annotations:
              summary: "Commits of bad take over 250 ms. Look at the database's disk and load."

  - interval: 1m
    input_series:
      - { series: 'hub_live_lag_milliseconds_bucket{job="hub", instance="bad", le="500"}', values: 0+90x30 }
      - { series: 'hub_live_lag_milliseconds_bucket{job="hub", instance="bad", le="5000"}', values: 0+100x30 }
      - { series: 'hub_live_lag_milliseconds_bucket{job="hub", instance="bad", le="+Inf"}', values: 0+100x30 }
      - { series: 'hub_live_lag_milliseconds_bucket{job="hub", instance="good", le="500"}', values: 0+100x30 }
      - { series: 'hub_live_lag_milliseconds_bucket{job="hub", instance="good", le="5000"}', values: 0+100x30 }
      - { series: 'hub_live_lag_milliseconds_bucket{job="hub", instance="good", le="+Inf"}', values: 0+100x30 }
    alert_rule_test:
      - { alertname: HubRoomsLagging, eval_time: 3m, exp_alerts: [] }
      - alertname: HubRoomsLagging
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: warning, instance: bad }
            exp_annotations:
              summary: "Messages reach the readers of bad over a second late. Give it more processors, or add a node."

  - interval: 1m
    input_series:
      - { series: 'hub_counts_lag_milliseconds_bucket{job="hub", instance="bad", le="2500"}', values: 0+90x30 }
      - { series: 'hub_counts_lag_milliseconds_bucket{job="hub", instance="bad", le="10000"}', values: 0+100x30 }
      - { series: 'hub_counts_lag_milliseconds_bucket{job="hub", instance="bad", le="+Inf"}', values: 0+100x30 }
      - { series: 'hub_counts_lag_milliseconds_bucket{job="hub", instance="good", le="2500"}', values: 0+100x30 }
      - { series: 'hub_counts_lag_milliseconds_bucket{job="hub", instance="good", le="10000"}', values: 0+100x30 }
      - { series: 'hub_counts_lag_milliseconds_bucket{job="hub", instance="good", le="+Inf"}', values: 0+100x30 }
    alert_rule_test:
      - { alertname: HubCountsLagging, eval_time: 10m, exp_alerts: [] }
      - alertname: HubCountsLagging
        eval_time: 20m
        exp_alerts:
          - exp_labels: { severity: warning, instance: bad }
            exp_annotations:
              summary: "bad takes over 5 s to count changes of the roster."

  - interval: 1m
    input_series:
      - { series: 'hub_live_turned_away_total{job="hub", instance="bad", reason="overload"}', values: 0+600x10 }
      - { series: 'hub_live_turned_away_total{job="hub", instance="good", reason="rate"}', values: 0 600x10 }
    alert_rule_test:
      - { alertname: HubOverloaded, eval_time: 2m, exp_alerts: [] }
      - alertname: HubOverloaded
        eval_time: 6m
        exp_alerts:
          - exp_labels: { severity: warning, instance: bad }
            exp_annotations:
              summary: "bad keeps turning requests away. The dashboard shows why."

  - interval: 1m
    input_series:
      - { series: 'http_server_request_duration_seconds_count{job="hub", instance="bad", http_response_status_code="500"}', values: 0+2x15 }
      - { series: 'http_server_request_duration_seconds_count{job="hub", instance="good", http_response_status_code="500"}', values: 0 3x15 }
      - { series: 'http_server_request_duration_seconds_count{job="hub", instance="good", http_response_status_code="503"}', values: 0+90x15 }
      - { series: 'http_server_request_duration_seconds_count{job="hub", instance="good", http_response_status_code="200"}', values: 0+900x15 }
    alert_rule_test:
      - { alertname: HubServerErrors, eval_time: 3m, exp_alerts: [] }
      - alertname: HubServerErrors
        eval_time: 8m
        exp_alerts:
          - exp_labels: { severity: warning, instance: bad }
            exp_annotations:
              summary: "bad keeps answering with faults. Search its log for \"fault\"."

  - interval: 1m
    input_series:
      - { series: 'hub_counts_differences_total{job="hub", instance="bad"}', values: 0x4 2x90 }
      - { series: 'hub_counts_differences_total{job="hub", instance="new"}', values: _x5 2x90 }
      - { series: 'hub_counts_differences_total{job="hub", instance="good"}', values: 0x95 }
    alert_rule_test:
      - { alertname: HubRecountDiffers, eval_time: 80m, exp_alerts: [] }
      - alertname: HubRecountDiffers
        eval_time: 10m
        exp_alerts:
          - exp_labels: { severity: warning, job: hub, instance: bad }
            exp_annotations:
              summary: "A recount on bad found wrong figures. Please report it as a bug."
          - exp_labels: { severity: warning, job: hub, instance: new }
            exp_annotations:
              summary: "A recount on new found wrong figures. Please report it as a bug."

  - interval: 1m
    input_series:
      - { series: 'hub_disk_used_percent{job="hub", instance="bad"}', values: 86x15 }
      - { series: 'hub_disk_used_percent{job="hub", instance="good"}', values: 85x15 }
    alert_rule_test:
      - { alertname: HubDiskFilling, eval_time: 5m, exp_alerts: [] }
      - alertname: HubDiskFilling
        eval_time: 12m
        exp_alerts:
          - exp_labels: { severity: warning, job: hub, instance: bad }
            exp_annotations:
              summary: "The data folder's disk of bad is over 85 % full."

  - interval: 1m
    input_series:
      - { series: 'hub_disk_used_percent{job="hub", instance="bad"}', values: 90 90 96x5 }
      - { series: 'hub_disk_used_percent{job="hub", instance="good"}', values: 95x7 }
    alert_rule_test:
      - { alertname: HubDiskFull, eval_time: 1m, exp_alerts: [] }
      - alertname: HubDiskFull
        eval_time: 4m
        exp_alerts:
          - exp_labels: { severity: critical, job: hub, instance: bad }
            exp_annotations:
              summary: "The data folder's disk of bad is over 95 % full. Uploads will be refused, and then all writes."

  - interval: 1m
    input_series:
      - { series: 'dotnet_process_memory_working_set_bytes{job="hub", instance="bad"}', values: 950x15 }
      - { series: 'dotnet_process_memory_working_set_bytes{job="hub", instance="good"}', values: 800x15 }
      - { series: 'hub_memory_limit_bytes{job="hub", instance="bad"}', values: 1000x15 }
      - { series: 'hub_memory_limit_bytes{job="hub", instance="good"}', values: 1000x15 }
    alert_rule_test:
      - { alertname: HubMemoryShort, eval_time: 5m, exp_alerts: [] }
      - alertname: HubMemoryShort
        eval_time: 12m
        exp_alerts:
          - exp_labels: { severity: warning, job: hub, instance: bad }
            exp_annotations:
              summary: "bad uses over 90 % of the memory that it may have."

  - interval: 1m
    input_series:
      - { series: 'hub_certificate_remaining_seconds{job="hub", instance="bad"}', values: 864000x70 }
      - { series: 'hub_certificate_warning_seconds{job="hub", instance="bad"}', values: 2592000x70 }
      - { series: 'hub_certificate_remaining_seconds{job="hub", instance="good"}', values: 432000x70 }
      - { series: 'hub_certificate_warning_seconds{job="hub", instance="good"}', values: 172800x70 }
    alert_rule_test:
      - { alertname: HubCertificateExpiring, eval_time: 30m, exp_alerts: [] }
      - alertname: HubCertificateExpiring
        eval_time: 65m
        exp_alerts:
          - exp_labels: { severity: warning, job: hub, instance: bad }
            exp_annotations:
              summary: "The HTTPS certificate of bad has to be renewed."

  - interval: 1m
    input_series:
      - { series: 'hub_backup_age_seconds{job="hub", instance="one"}', values: 90000x19 100000x20 }
      - { series: 'hub_backup_age_seconds{job="hub", instance="other"}', values: 900000x40 }
    alert_rule_test:
      - { alertname: HubBackupOld, eval_time: 15m, exp_alerts: [] }
      - alertname: HubBackupOld
        eval_time: 35m
        exp_alerts:
          - exp_labels: { severity: critical, job: hub }
            exp_annotations:
              summary: "The newest backup is over 26 hours old."

  - interval: 1m
    input_series:
      - { series: 'hub_backup_age_seconds{job="hub", instance="one"}', values: 60x120 stale }
    alert_rule_test:
      - { alertname: HubBackupMissing, eval_time: 27h, exp_alerts: [] }
      - alertname: HubBackupMissing
        eval_time: 29h
        exp_alerts:
          - exp_labels: { severity: warning, job: hub }
            exp_annotations:
              summary: "No hub knows of a backup."

  - interval: 1m
    input_series:
      - { series: 'hub_backup_failures_total{job="hub", instance="bad"}', values: 0x4 1x90 }
      - { series: 'hub_backup_failures_total{job="hub", instance="new"}', values: _x5 1x90 }
      - { series: 'hub_backup_failures_total{job="hub", instance="good"}', values: 0x95 }
    alert_rule_test:
      - { alertname: HubBackupFailed, eval_time: 80m, exp_alerts: [] }
      - alertname: HubBackupFailed
        eval_time: 10m
        exp_alerts:
          - exp_labels: { severity: warning, job: hub, instance: bad }
            exp_annotations:
              summary: "A backup on bad failed. Its log says why."
          - exp_labels: { severity: warning, job: hub, instance: new }
            exp_annotations:
              summary: "A backup on new failed. Its log says why."

  - interval: 1m
    input_series:
      - { series: 'hub_job_alarm{job="hub", instance="one", name="webhooks"}', values: 0x4 1x10 }
      - { series: 'hub_job_alarm{job="hub", instance="two", name="webhooks"}', values: 0x4 1x10 }
      - { series: 'hub_job_alarm{job="hub", instance="one", name="exams"}', values: 0x15 }
    alert_rule_test:
      - { alertname: HubJobFailing, eval_time: 6m, exp_alerts: [] }
      - alertname: HubJobFailing
        eval_time: 10m
        exp_alerts:
          - exp_labels: { severity: warning, job: hub, name: webhooks }
            exp_annotations:
              summary: "The background job webhooks keeps failing, hangs or does not run."

  - interval: 1m
    input_series:
      - { series: 'hub_media_damaged{job="hub", instance="one"}', values: 0x4 2x10 }
    alert_rule_test:
      - { alertname: HubMediaDamaged, eval_time: 3m, exp_alerts: [] }
      - alertname: HubMediaDamaged
        eval_time: 6m
        exp_alerts:
          - exp_labels: { severity: warning, job: hub }
            exp_annotations:
              summary: "Uploads are missing or damaged. Run hub media repair."
