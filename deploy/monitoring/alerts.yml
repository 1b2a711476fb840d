# Alerts for the job "hub" of prometheus.yml. After a change: promtool test rules alerts.test.yml
groups:
  - name: hub
    rules:
      - alert: HubDown
        expr: up{job="hub"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} does not answer, or refuses the token. Look at its log, and start it again."

      # With service discovery, a node that is gone has no "up" any more.
      - alert: HubMissing
        expr: absent(up{job="hub"})
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Prometheus finds no hub at all."

      - alert: HubDatabaseNotWritable
        expr: hub_database_writable{job="hub"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot write to the database, so nobody can post there."

      - alert: HubJournalRefusing
        expr: rate(hub_journal_refused_total{job="hub"}[1m]) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} keeps refusing changes, because the database is away or too slow."

      - alert: HubJournalSlow
        expr: >-
          histogram_quantile(0.99, sum by (instance, le) (rate(hub_journal_duration_milliseconds_bucket{job="hub"}[5m]))) > 250
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Commits of {{ $labels.instance }} take over 250 ms. Look at the database's disk and load."

      - alert: HubRoomsLagging
        expr: >-
          histogram_quantile(0.99, sum by (instance, le) (rate(hub_live_lag_milliseconds_bucket{job="hub"}[5m]))) > 1000
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Messages reach the readers of {{ $labels.instance }} over a second late. Give it more processors, or add a node."

      - alert: HubCountsLagging
        expr: >-
          histogram_quantile(0.99, sum by (instance, le) (rate(hub_counts_lag_milliseconds_bucket{job="hub"}[5m]))) > 5000
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} takes over 5 s to count changes of the roster."

      # The rush after a restart is over sooner.
      - alert: HubOverloaded
        expr: sum by (instance) (rate(hub_live_turned_away_total{job="hub"}[1m])) > 1
        for: 3m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} keeps turning requests away. The dashboard shows why."

      # 503 is how a hub says that it is busy or has no database, which other rules tell.
      - alert: HubServerErrors
        expr: >-
          sum by (instance) (rate(http_server_request_duration_seconds_count{job="hub", http_response_status_code=~"5..", http_response_status_code!="503"}[2m])) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} keeps answering with faults. Search its log for \"fault\"."

      # The second half finds a counter that was already above 0 when it first appeared.
      - alert: HubRecountDiffers
        expr: >-
          increase(hub_counts_differences_total{job="hub"}[1h]) > 0
          or (hub_counts_differences_total{job="hub"} > 0 unless hub_counts_differences_total{job="hub"} offset 1h)
        labels: { severity: warning }
        annotations:
          summary: "A recount on {{ $labels.instance }} found wrong figures. Please report it as a bug."

      - alert: HubDiskFilling
        expr: hub_disk_used_percent{job="hub"} > 85
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The data folder's disk of {{ $labels.instance }} is over 85 % full."

      - alert: HubDiskFull
        expr: hub_disk_used_percent{job="hub"} > 95
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The data folder's disk of {{ $labels.instance }} is over 95 % full. Uploads will be refused, and then all writes."

      - alert: HubMemoryShort
        expr: dotnet_process_memory_working_set_bytes{job="hub"} / hub_memory_limit_bytes{job="hub"} > 0.9
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} uses over 90 % of the memory that it may have."

      # Only where the hub serves HTTPS itself. It does not see a proxy's certificate.
      - alert: HubCertificateExpiring
        expr: hub_certificate_remaining_seconds{job="hub"} < hub_certificate_warning_seconds{job="hub"}
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The HTTPS certificate of {{ $labels.instance }} has to be renewed."

      # A day, and two hours for the backup itself. Any node may have made the newest.
      - alert: HubBackupOld
        expr: min by (job) (hub_backup_age_seconds{job="hub"}) > 26 * 3600
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "The newest backup is over 26 hours old."

      # Remove this rule if something else backs up the database.
      - alert: HubBackupMissing
        expr: absent(hub_backup_age_seconds{job="hub"})
        for: 26h
        labels: { severity: warning }
        annotations:
          summary: "No hub knows of a backup."

      - alert: HubBackupFailed
        expr: >-
          increase(hub_backup_failures_total{job="hub"}[1h]) > 0
          or (hub_backup_failures_total{job="hub"} > 0 unless hub_backup_failures_total{job="hub"} offset 1h)
        labels: { severity: warning }
        annotations:
          summary: "A backup on {{ $labels.instance }} failed. Its log says why."

      - alert: HubMediaDamaged
        expr: max by (job) (hub_media_damaged{job="hub"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "Uploads are missing or damaged. Run hub media repair."

      - alert: HubJobFailing
        expr: max by (job, name) (hub_job_alarm{job="hub"}) > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The background job {{ $labels.name }} keeps failing, hangs or does not run."
