package io.skep.adapter.http;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;

/// Help texts of the meters that are registered by their name alone.
final class MeterHelp implements MeterFilter {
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
      case "grpc_server_handled" -> "Calls of clients that have ended, by status";
      case "grpc_server_handled_latency_seconds" -> "Seconds from a client's call to its end";
      case "grpc_server_started" -> "Calls of clients that have begun";
      case "skep_connector_job_seconds" -> "Seconds from taking a connector's job to its end";
      case "skep_connector_jobs" -> "Jobs that connectors have worked on, by outcome";
      case "skep_connector_running_jobs" -> "Jobs that connectors are working on";
      case "skep_disk_watermark" ->
          "Free space below which the broker stops processing or replication";
      case "skep_webhook_request_seconds" -> "Seconds from a request to a webhook to its answer";
      case "skep_webhook_requests" -> "Requests to webhooks, by process and status";
      case "zeebe_backpressure_inflight_requests_count" ->
          "Commands that have arrived and are not answered";
      case "zeebe_backpressure_requests_limit" -> "How many commands may be unanswered at once";
      case "zeebe_broker_jobs_pushed_count" -> "Jobs pushed to gateways";
      case "zeebe_broker_open_job_stream_count" -> "Job streams that gateways hold open";
      case "zeebe_dropped_request_count" -> "Commands refused by back pressure";
      case "zeebe_element_instance_events" ->
          "Elements that were activated, completed or terminated";
      case "zeebe_executed_instances" ->
          "Process instances that were activated, completed or terminated";
      case "zeebe_gateway_failed_requests" -> "Requests of clients that have failed, by error";
      case "zeebe_gateway_job_stream_clients" ->
          "Job streams that workers hold open at this gateway";
      case "zeebe_gateway_job_stream_streams" ->
          "Job streams that this gateway holds open at brokers";
      case "zeebe_gateway_request_latency" -> "Seconds from a client's request to its answer";
      case "zeebe_gateway_topology_partition_roles" ->
          "Role of a broker in a partition as seen from here: 0 follower, 3 leader";
      case "zeebe_gateway_total_requests" -> "Requests of clients";
      case "zeebe_health" -> "1 while the replica is healthy, else 0";
      case "zeebe_incident_events" -> "Incidents that were created or resolved";
      case "zeebe_job_events" -> "Changes of jobs, by job type and action";
      case "zeebe_log_appender_last_committed_position" ->
          "Position of the last committed record that this replica has processed";
      case "zeebe_long_polling_queued_current" -> "Requests for jobs that wait for one";
      case "zeebe_process_instance_creations" -> "Process instances started by a client's request";
      case "zeebe_received_request_count" -> "Commands that have arrived at the partition";
      case "zeebe_stream_processor_batch_processing_commands" -> "Commands in one log entry";
      case "zeebe_stream_processor_batch_processing_duration" -> "Seconds to process one log entry";
      case "zeebe_stream_processor_last_processed_position" ->
          "Position of the last processed record";
      case "zeebe_stream_processor_latency" ->
          "Seconds from a command's arrival at the partition to its answer";
      case "zeebe_stream_processor_records" -> "Commands processed and records written";
      default -> "";
    };
  }
}
