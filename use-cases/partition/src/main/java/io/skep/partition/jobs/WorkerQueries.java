package io.skep.partition.jobs;

import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.quota.Quotas;
import io.skep.domain.protocol.PartitionQuery.FindJobTenants;
import io.skep.domain.protocol.PartitionQuery.ReadDefinition;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.domain.protocol.QueryResult.DefinitionRead;
import io.skep.domain.protocol.QueryResult.JobTenantsFound;
import io.skep.domain.protocol.QueryResult.JobTypesRead;
import java.util.TreeSet;

/// Answers read-only queries about jobs from a partition's state, between two log entries: the
/// settings of job types, and the definitions and tenants that the connector worker needs.
public final class WorkerQueries {
  private WorkerQueries() {}

  /// Reads the file from disk if its definition is not in memory, and does not parse it.
  public static PartitionResponse answer(ReadDefinition query, State state) {
    long key = query.processDefinitionKey();
    if (state.processes().has(key))
      return new DefinitionRead(state.processes().deployed(key).resource().content());
    return new Rejection(
        Rejection.Reason.NOT_FOUND,
        "Expected process definition '%d' to be in use on partition %d, but it is not"
            .formatted(query.processDefinitionKey(), query.partitionId()));
  }

  /// Answers [io.skep.domain.protocol.PartitionQuery.ReadJobTypes].
  ///
  /// @param nowMs epoch milliseconds
  public static PartitionResponse jobTypes(State state, long nowMs) {
    var settings = state.jobTypes().all();
    return new JobTypesRead(
        settings,
        state.jobTypes().pausedProcesses(),
        settings.stream().map(setting -> Quotas.usage(setting.queue(), state, nowMs)).toList());
  }

  public static PartitionResponse answer(FindJobTenants query, State state) {
    var found = new TreeSet<String>();
    for (String queue : state.jobs().activatableQueues()) {
      String tenantId = Tenants.ofQualified(queue);
      for (String type : query.types())
        if (Tenants.qualify(type, tenantId).equals(queue)) found.add(tenantId);
    }
    return new JobTenantsFound(found.stream().toList());
  }
}
