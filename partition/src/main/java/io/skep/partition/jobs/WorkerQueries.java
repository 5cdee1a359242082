package io.skep.partition.jobs;

import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.deployment.ProcessDefinition;
import io.skep.domain.engine.quota.Quotas;
import io.skep.domain.protocol.PartitionQuery.FindJobTenants;
import io.skep.domain.protocol.PartitionQuery.ReadDefinition;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.domain.protocol.QueryResult.DefinitionRead;
import io.skep.domain.protocol.QueryResult.JobTenantsFound;
import io.skep.domain.protocol.QueryResult.JobTypesRead;
import java.util.TreeSet;

/// Answers what the worker for connectors asks of a partition's state, between two entries.
public final class WorkerQueries {
  private WorkerQueries() {}

  /// Loads nothing: the definition of a job that was just handed out is in memory.
  public static PartitionResponse answer(ReadDefinition query, State state) {
    ProcessDefinition definition = state.processes().resident(query.processDefinitionKey());
    if (definition != null) return new DefinitionRead(definition.deployed().resource().content());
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
