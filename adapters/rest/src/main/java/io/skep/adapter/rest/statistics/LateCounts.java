package io.skep.adapter.rest.statistics;

import static io.skep.domain.view.field.FieldType.INTEGER;
import static io.skep.domain.view.field.FieldType.KEY;
import static io.skep.domain.view.field.FieldType.TEXT;

import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.Columns;
import io.skep.domain.view.Entity;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.LateWork;
import io.skep.port.in.query.LateWork.LateInstances;
import jakarta.inject.Inject;

/// The statistics of running instances that have passed their target time.
public final class LateCounts implements RouteTable.Source {
  private static final Columns<LateInstances> BY_VERSION =
      new Columns<LateInstances>()
          .add("processDefinitionId", TEXT, row -> row.definition().id())
          .add("processDefinitionKey", KEY, row -> row.definition().key())
          .add("processDefinitionName", TEXT, row -> row.definition().name())
          .add("processDefinitionVersion", INTEGER, row -> row.definition().version())
          .add("tenantId", TEXT, row -> row.definition().tenantId())
          .add("targetTime", INTEGER, LateInstances::targetTimeMs)
          .add("lateInstanceCount", INTEGER, LateInstances::count);

  private final LateWork late;

  @Inject
  public LateCounts(LateWork late) {
    this.late = late;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.SEARCH_INSTANCES)
        .post(
            "/v2/process-definitions/statistics/late-instances",
            InstanceCounts.counts(Entity.PROCESS_INSTANCE, late::lateInstances, BY_VERSION));
  }
}
