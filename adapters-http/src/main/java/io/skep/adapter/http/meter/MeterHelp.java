package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;

/// Help texts of the meters that are registered by their name alone.
public final class MeterHelp implements MeterFilter {
  @Override
  public Meter.Id map(Meter.Id id) {
    if (id.getDescription() != null) return id;
    String help = of(id.getName());
    if (help.isEmpty()) return id;
    return new Meter.Id(
        id.getName(), Tags.of(id.getTagsAsIterable()), id.getBaseUnit(), help, id.getType());
  }

  /// The help text; empty for an unknown name, such as that of a meter of an exporter.
  static String of(String name) {
    return switch (name) {
      case "atomix_partition_raft_commit_index" ->
          "Index of the last log entry that this replica knows to be committed";
      case "atomix_role" -> "Role of this replica: 0 inactive, 1 follower, 3 leader";
      case "disk_free" -> "Free space on the disk of a directory";
      case "grpc_server_handled" -> "Completed gRPC calls, by status";
      case "grpc_server_handled_latency_seconds" -> "Duration of gRPC calls in seconds";
      case "grpc_server_started" -> "Started gRPC calls";
      case "skep_connector_job_seconds" ->
          "Seconds from activating a connector job to finishing it";
      case "skep_connector_jobs" ->
          "Jobs handled by connectors, by outcome: completed, failed, bpmn_error, given_back, or dropped if the engine did not accept the outcome";
      case "skep_connector_running_jobs" ->
          "Connector jobs in progress. If this stays at skep.connectors.maxCalls, jobs are waiting";
      case "skep_connector_waiting_jobs" ->
          "Connector jobs in progress that wait for a busy or unreachable provider";
      case "skep_disk_watermark" ->
          "Free space below which the broker stops processing or replication";
      case "skep_idempotency_keys" -> "Idempotency keys that the partition stores";
      case "skep_transfer_sent_bytes" ->
          "Bytes sent to other brokers, by kind: snapshot or history";
      case "skep_transfer_snapshot_bytes" ->
          "Size of the snapshots sent to other brokers, including what they already had";
      case "skep_transfer_throttled_seconds" ->
          "Seconds that snapshots and history copies waited for the bandwidth limit";
      case "skep_webhook_request_seconds" ->
          "Seconds from receiving the headers of a webhook request to responding";
      case "skep_webhook_requests" ->
          "Requests to webhooks. The process is empty for an unknown context";
      case "zeebe_backpressure_inflight_requests_count" ->
          "Commands in flight: received, but without a response yet";
      case "zeebe_backpressure_requests_limit" -> "Current limit on in-flight commands";
      case "zeebe_broker_jobs_pushed_count" -> "Jobs pushed to gateways";
      case "zeebe_broker_open_job_stream_count" -> "Job streams that gateways hold open";
      case "zeebe_dropped_request_count" -> "Commands rejected because of backpressure";
      case "zeebe_element_instance_events" ->
          "Elements that were activated, completed or terminated";
      case "zeebe_executed_instances" ->
          "Process instances that were activated, completed or terminated";
      case "zeebe_gateway_failed_requests" -> "Failed client requests, by error";
      case "zeebe_gateway_job_stream_clients" ->
          "Job streams that workers hold open at this gateway";
      case "zeebe_gateway_job_stream_streams" ->
          "Job streams that this gateway holds open at brokers";
      case "zeebe_gateway_request_latency" -> "Latency of client requests in seconds";
      case "zeebe_gateway_topology_partition_roles" ->
          "Role of a broker in a partition as seen by this gateway: 0 follower, 3 leader";
      case "zeebe_gateway_total_requests" -> "Client requests";
      case "zeebe_health" -> "1 if the replica is healthy, otherwise 0";
      case "zeebe_incident_events" -> "Incidents that were created or resolved";
      case "zeebe_job_events" -> "Job events, by job type and action";
      case "zeebe_log_appender_last_committed_position" ->
          "Position of the last committed record that this replica has processed";
      case "zeebe_long_polling_queued_current" ->
          "Job activation requests that are waiting for jobs (long polling)";
      case "zeebe_process_instance_creations" -> "Process instances started by a client's request";
      case "zeebe_received_request_count" -> "Commands received by the partition";
      case "zeebe_stream_processor_batch_processing_commands" -> "Commands in one log entry";
      case "zeebe_stream_processor_batch_processing_duration" -> "Seconds to process one log entry";
      case "zeebe_stream_processor_last_processed_position" ->
          "Position of the last processed record";
      case "zeebe_stream_processor_latency" ->
          "Seconds from a command's arrival at the partition to its response";
      case "zeebe_stream_processor_records" -> "Commands processed and records written";
      default -> "";
    };
  }
}
