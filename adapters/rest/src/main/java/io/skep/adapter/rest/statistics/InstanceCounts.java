package io.skep.adapter.rest.statistics;

import static io.skep.domain.view.field.FieldType.BOOLEAN;
import static io.skep.domain.view.field.FieldType.DATE;
import static io.skep.domain.view.field.FieldType.INTEGER;
import static io.skep.domain.view.field.FieldType.JSON;
import static io.skep.domain.view.field.FieldType.KEY;
import static io.skep.domain.view.field.FieldType.TEXT;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.Columns;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.adapter.rest.search.SearchReader;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.InstanceStatistics;
import io.skep.port.in.query.InstanceStatistics.IncidentGroup;
import io.skep.port.in.query.InstanceStatistics.OfError;
import io.skep.port.in.query.InstanceStatistics.OfPattern;
import io.skep.port.in.query.InstanceStatistics.OfProcess;
import io.skep.port.in.query.InstanceStatistics.OfVersion;
import io.skep.port.in.query.InstanceStatistics.StoppedAt;
import io.skep.port.in.query.InstanceStatistics.Subscribed;
import io.skep.port.in.query.InstanceStatistics.WithIncidents;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/// Statistics of instances: how many run, have incidents and wait for messages.
public final class InstanceCounts implements RouteTable.Source {
  private static final Columns<OfProcess> BY_PROCESS =
      new Columns<OfProcess>()
          .add("processDefinitionId", TEXT, row -> row.latest().id())
          .add("tenantId", TEXT, row -> row.latest().tenantId())
          .add("latestProcessDefinitionName", TEXT, row -> row.latest().name())
          .add("hasMultipleVersions", BOOLEAN, OfProcess::hasMultipleVersions)
          .add(
              "activeInstancesWithoutIncidentCount",
              INTEGER,
              row -> row.running().withoutIncident())
          .add("activeInstancesWithIncidentCount", INTEGER, row -> row.running().withIncident());

  private static final Columns<OfVersion> BY_VERSION =
      new Columns<OfVersion>()
          .add("processDefinitionId", TEXT, row -> row.definition().id())
          .add("tenantId", TEXT, row -> row.definition().tenantId())
          .add("processDefinitionVersion", INTEGER, row -> row.definition().version())
          .add("processDefinitionKey", KEY, row -> row.definition().key())
          .add("processDefinitionName", TEXT, row -> row.definition().name())
          .add(
              "activeInstancesWithoutIncidentCount",
              INTEGER,
              row -> row.running().withoutIncident())
          .add("activeInstancesWithIncidentCount", INTEGER, row -> row.running().withIncident());

  private static final Columns<OfError> BY_ERROR =
      new Columns<OfError>()
          .add("errorHashCode", INTEGER, OfError::errorHashCode)
          .add("errorMessage", TEXT, OfError::message)
          .add("activeInstancesWithErrorCount", INTEGER, OfError::instances);

  private static final Columns<OfPattern> BY_PATTERN =
      new Columns<OfPattern>()
          .add("errorPattern", TEXT, OfPattern::pattern)
          .add("activeInstancesWithErrorCount", INTEGER, OfPattern::instances);
  private static final Columns<StoppedAt> BY_ELEMENT =
      new Columns<StoppedAt>()
          .add("processDefinitionId", TEXT, StoppedAt::processId)
          .add("tenantId", TEXT, StoppedAt::tenantId)
          .add("elementId", TEXT, StoppedAt::elementId)
          .add("elementName", TEXT, StoppedAt::elementName)
          .add("activeInstancesWithErrorCount", INTEGER, StoppedAt::instances);
  private static final Columns<IncidentGroup> GROUPS =
      new Columns<IncidentGroup>()
          .add("groupId", TEXT, IncidentGroup::id)
          .add("errorCause", TEXT, IncidentGroup::cause)
          .add("errorType", TEXT, row -> row.errorType().name())
          .add("tenantId", TEXT, IncidentGroup::tenantId)
          .add("processDefinitionId", TEXT, IncidentGroup::processId)
          .add("processDefinitionName", TEXT, IncidentGroup::processName)
          .add("elementId", TEXT, IncidentGroup::elementId)
          .add("elementName", TEXT, IncidentGroup::elementName)
          .add("incidentCount", INTEGER, IncidentGroup::incidents)
          .add("firstOccurrence", DATE, IncidentGroup::firstMs)
          .add("lastOccurrence", DATE, IncidentGroup::lastMs)
          .add("trend", JSON, row -> row.trend().toString().replace(" ", ""));

  private static final Columns<WithIncidents> WITH_INCIDENTS =
      new Columns<WithIncidents>()
          .add("processDefinitionId", TEXT, row -> row.definition().id())
          .add("processDefinitionKey", KEY, row -> row.definition().key())
          .add("processDefinitionName", TEXT, row -> row.definition().name())
          .add("processDefinitionVersion", INTEGER, row -> row.definition().version())
          .add("tenantId", TEXT, row -> row.definition().tenantId())
          .add("activeInstancesWithErrorCount", INTEGER, WithIncidents::instances);

  private static final Columns<Subscribed> SUBSCRIBED =
      new Columns<Subscribed>()
          .add("processDefinitionId", TEXT, Subscribed::processId)
          .add("tenantId", TEXT, Subscribed::tenantId)
          .add("processDefinitionKey", KEY, Subscribed::definitionKey)
          .add("processInstancesWithActiveSubscriptions", INTEGER, Subscribed::instances)
          .add("activeSubscriptions", INTEGER, Subscribed::subscriptions);

  private final InstanceStatistics statistics;

  @Inject
  public InstanceCounts(InstanceStatistics statistics) {
    this.statistics = statistics;
  }

  @Override
  public void addTo(RouteTable table) {
    String definitions = "/v2/process-definitions/statistics/";
    String incidents = "/v2/incidents/statistics/";
    table
        .requiring(Operation.SEARCH_INSTANCES)
        .post(
            definitions + "process-instances",
            counts(Entity.PROCESS_INSTANCE, statistics::runningByProcess, BY_PROCESS))
        .post(
            definitions + "process-instances-by-version",
            counts(Entity.PROCESS_INSTANCE, statistics::runningByVersion, BY_VERSION))
        .post(
            definitions + "message-subscriptions",
            counts(Entity.MESSAGE_SUBSCRIPTION, statistics::subscriptions, SUBSCRIBED))
        .post(incidents + "groups", counts(Entity.INCIDENT, statistics::incidentGroups, GROUPS))
        .post(
            incidents + "process-instances-by-error",
            counts(Entity.INCIDENT, statistics::incidentsByError, BY_ERROR))
        .post(
            incidents + "process-instances-by-error-pattern",
            counts(Entity.INCIDENT, statistics::incidentsByPattern, BY_PATTERN))
        .post(
            incidents + "process-instances-by-element",
            counts(Entity.INCIDENT, statistics::incidentsByElement, BY_ELEMENT))
        .post(
            incidents + "process-instances-by-definition",
            counts(Entity.INCIDENT, statistics::incidentsByDefinition, WITH_INCIDENTS));
  }

  /// @param filtered what the filter of the body is about
  static <T> Handler counts(
      Entity filtered,
      BiFunction<TenantScope, Condition, CompletionStage<List<T>>> count,
      Columns<T> columns) {
    return ReadCall.of(
        request -> {
          JsonNode body = ReadCall.body(request);
          return count
              .apply(request.tenants(), SearchReader.filterOnly(filtered, body))
              .thenApply(rows -> columns.page(rows, body));
        });
  }
}
