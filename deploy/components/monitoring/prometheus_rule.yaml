# The kustomization puts the address of the runbook in front of each runbook_url.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: application-operator
  namespace: application-operator-system
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
spec:
  groups:
  # Only these two alerts are meant to page: while they fire, no Application is kept in sync.
  - name: application-operator.critical
    rules:
    - alert: ApplicationOperatorDown
      # The average catches an operator in a crash loop, which is up briefly after each restart.
      # Additional operators have a name suffix. One without pods is not scraped, so only kube-state-metrics, if installed,
      # reveals it. The namespace pattern excludes unrelated Deployments with a similar name.
      expr: >-
        max by (namespace) (avg_over_time(up{job=~"application-operator-metrics.*"}[5m])) < 0.5
        or sum by (namespace) (kube_deployment_status_replicas_available{namespace=~"application-operator-.+",deployment=~"application-operator(-.+)?"}) == 0
        or absent(up{job=~"application-operator-metrics.*"})
      for: 3m
      labels:
        severity: critical
      annotations:
        summary: "No operator answers"
        description: "Nothing that an Application asks for is applied; pods that run are not affected. Begin with: kubectl get pods --all-namespaces --selector app.kubernetes.io/name=application-operator"
        runbook_url: "#applicationoperatordown"
    - alert: ApplicationOperatorWithoutLeader
      expr: sum by (namespace) (leader_election_master_status{name="application-operator.application.mycompany.io"}) == 0
      for: 2m
      labels:
        severity: critical
      annotations:
        summary: "No operator leads in {{ $labels.namespace }}"
        description: "There are replicas, but none applies anything. Begin with: kubectl get lease --namespace {{ $labels.namespace }} --output yaml"
        runbook_url: "#applicationoperatorwithoutleader"
  # These alerts are not urgent. Only the leader exports Application counts: last_over_time bridges the gap during a change
  # of leader, and max avoids counting twice while both leaders have series.
  - name: application-operator.warning
    rules:
    - alert: ApplicationOperatorReconcileErrors
      expr: sum by (namespace) (increase(controller_runtime_reconcile_errors_total{controller="application-operator"}[10m])) > 0
      for: 30m
      labels:
        severity: warning
      annotations:
        summary: "Reconciles keep failing"
        description: '{{ $value | printf "%.0f" }} reconciles failed in ten minutes. Begin with: kubectl logs --namespace {{ $labels.namespace }} --selector app.kubernetes.io/name=application-operator --prefix --tail=1000'
        runbook_url: "#applicationoperatorreconcileerrors"
    - alert: ApplicationOperatorSlow
      expr: histogram_quantile(0.9, sum by (namespace, le) (rate(application_operator_time_to_synced_seconds_bucket[15m]))) > 60
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: "Changes take {{ $value | humanizeDuration }}"
        description: "One change in ten takes at least this long to be applied. Begin with: kubectl top pods --namespace {{ $labels.namespace }}"
        runbook_url: "#applicationoperatorslow"
    - alert: ApplicationOperatorStuck
      expr: max by (namespace) (workqueue_longest_running_processor_seconds{name="application-operator"}) > 120
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: "A reconcile hangs"
        description: "One has been running for {{ $value | humanizeDuration }}. Begin with: kubectl logs --namespace {{ $labels.namespace }} --selector app.kubernetes.io/name=application-operator --prefix --tail=1000"
        runbook_url: "#applicationoperatorstuck"
    - alert: ApplicationOperatorCertificateUnreadable
      expr: increase(certwatcher_read_certificate_errors_total{job=~"application-operator-metrics.*"}[15m]) > 0
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: "A new certificate cannot be read"
        description: "The old one is served on until it expires. Begin with: kubectl get secrets --namespace {{ $labels.namespace }}"
        runbook_url: "#applicationoperatorcertificateunreadable"
    - alert: ApplicationsNotSynced
      expr: max by (namespace, reason) (last_over_time(application_operator_application_conditions{condition="Synced",status="False",reason!~"FieldConflict|Paused|Terminating|Throttled|OrderContested"}[2m])) > 0
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: "{{ $value }} Applications not applied: {{ $labels.reason }}"
        description: "Their children do not match the spec. Begin with: kubectl get appl --all-namespaces"
        runbook_url: "#applicationsnotsynced"
    - alert: ApplicationsThrottled
      expr: max by (namespace, reason) (last_over_time(application_operator_application_conditions{condition="Synced",reason=~"Throttled|OrderContested"}[2m])) > 0
      # Longer than the range in expr, so that a single reverted write does not fire the alert.
      for: 10m
      labels:
        severity: warning
      annotations:
        summary: "{{ $value }} Applications are being undone: {{ $labels.reason }}"
        description: "Another client keeps undoing what the operator writes, which has slowed down. Begin with: kubectl get appl --all-namespaces --output wide"
        runbook_url: "#applicationsthrottled"
    - alert: ApplicationsFailed
      expr: max by (namespace) (last_over_time(application_operator_applications{phase="Failed"}[2m])) > 0
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: "{{ $value }} Applications have failed"
        description: "They do not roll out, or the API server refuses them. Begin with: kubectl get appl --all-namespaces --output wide"
        runbook_url: "#applicationsfailed"
    - alert: ApplicationsUnavailable
      # Counts the minutes, out of the last 15, in which an Application was unavailable. Normal pod starts leave gaps and stay
      # below the threshold. Pods in a crash loop exceed it, although they may be available briefly after each restart.
      expr: count_over_time((max by (namespace) (application_operator_application_conditions{condition="Available",status="False",reason="MinimumReplicasUnavailable"}) > 0)[15m:1m]) > 10
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: "Applications lack available pods"
        description: "For a quarter of an hour, there have been Deployments with too few of them. Begin with: kubectl get appl --all-namespaces"
        runbook_url: "#applicationsunavailable"
    - alert: ApplicationFieldsContested
      expr: max by (namespace) (last_over_time(application_operator_application_conditions{condition="Synced",status="False",reason="FieldConflict"}[2m])) > 0
      for: 1h
      labels:
        severity: warning
      annotations:
        summary: "{{ $value }} Applications held up by a conflict"
        description: "For an hour, other managers have owned fields that these Applications set, so their changes are not applied. Begin with: kubectl get appl --all-namespaces --output wide"
        runbook_url: "#applicationfieldscontested"
    - alert: ApplicationDriftKeepsComing
      expr: sum by (namespace, kind) (increase(application_operator_drift_repaired_total[1h])) > 10
      for: 15m
      labels:
        severity: info
      annotations:
        summary: "A {{ $labels.kind }} keeps being changed back"
        description: '{{ $value | printf "%.0f" }} times in an hour the operator has repaired what somebody changed or deleted. Begin with: kubectl logs --namespace {{ $labels.namespace }} --selector app.kubernetes.io/name=application-operator --prefix --tail=1000'
        runbook_url: "#applicationdriftkeepscoming"
