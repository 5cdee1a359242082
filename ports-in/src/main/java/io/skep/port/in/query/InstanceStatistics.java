package io.skep.port.in.query;

import io.skep.domain.view.field.Condition;
import io.skep.domain.view.value.IncidentErrorType;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Counts process instances by process, version, element, incident and message subscription. Lists
/// are ordered by the first component of their records. The returned stages fail like
/// [Queries#one].
public interface InstanceStatistics {

  /// One version of a process.
  ///
  /// @param name `null` if the model has none
  record Definition(
      String id, String tenantId, @Nullable Long version, Long key, @Nullable String name) {}

  /// Instances that have not ended.
  record Running(long withoutIncident, long withIncident) {}

  record OfVersion(Definition definition, Running running) {}

  /// The running instances of all versions of a process.
  ///
  /// @param latest the newest version that has running instances
  record OfProcess(Definition latest, boolean hasMultipleVersions, Running running) {}

  /// The instances of one element, counted by state.
  ///
  /// @param active excludes those that have an incident
  record OfElement(String elementId, long active, long incidents, long completed, long canceled) {}

  record Waiting(String elementId, long count) {}

  /// The count for one error message.
  ///
  /// @param instances how many have an active incident with this message
  record OfError(Long errorHashCode, String message, long instances) {}

  /// The count for error messages that differ only in their numbers, see
  /// [io.skep.domain.view.ErrorPatterns].
  ///
  /// @param instances how many have an active incident with such a message
  record OfPattern(String pattern, long instances) {}

  /// The incidents at one element of a process, across all its versions.
  ///
  /// @param elementName `null` if it has none
  /// @param instances how many have an active incident at the element
  record StoppedAt(
      String processId,
      String tenantId,
      String elementId,
      @Nullable String elementName,
      long instances) {}

  /// The active incidents that have one cause at one element of a process, across all its versions.
  /// The five components from `cause` to `elementId` select exactly these.
  ///
  /// @param id a short hash of those five, by which people can name the group
  /// @param cause see [io.skep.domain.view.ErrorPatterns#causeOf]
  /// @param processName in the newest version with such an incident; `null` if it has none
  /// @param elementName likewise
  /// @param firstMs when the oldest of the incidents was raised, epoch milliseconds; `null` if the
  ///   history knows that of none
  /// @param lastMs the same for the newest
  /// @param trend how many of them were raised in each of the last [#TREND_HOURS] hours, oldest
  ///   first
  record IncidentGroup(
      String id,
      String cause,
      IncidentErrorType errorType,
      String tenantId,
      String processId,
      String elementId,
      @Nullable String processName,
      @Nullable String elementName,
      long incidents,
      @Nullable Long firstMs,
      @Nullable Long lastMs,
      List<Long> trend) {
    /// The length of a trend.
    public static final int TREND_HOURS = 24;
  }

  /// One version of a process that has incidents.
  ///
  /// @param instances how many have an active incident
  record WithIncidents(Definition definition, long instances) {}

  /// The open message subscriptions of one version of a process.
  ///
  /// @param instances how many wait for messages
  record Subscribed(
      String processId, String tenantId, Long definitionKey, long instances, long subscriptions) {}

  /// Counts the running instances of each version.
  ///
  /// @param filter of process instances
  CompletionStage<List<OfVersion>> runningByVersion(TenantScope scope, Condition filter);

  /// Counts the running instances of each process and tenant.
  ///
  /// @param filter of process instances
  CompletionStage<List<OfProcess>> runningByProcess(TenantScope scope, Condition filter);

  CompletionStage<List<OfElement>> elementsOfInstance(TenantScope scope, long processInstanceKey);

  /// Counts the elements of many instances of one version.
  ///
  /// @param filter of process instances
  /// @param withEnded whether instances that have ended count as well
  CompletionStage<List<OfElement>> elementsOfDefinition(
      TenantScope scope, long definitionKey, Condition filter, boolean withEnded);

  /// Like [#elementsOfDefinition], but counts only the items of a multi-instance activity. An
  /// active body still counts if it has an incident or no active item, as while a listener runs.
  CompletionStage<List<OfElement>> itemsOfDefinition(
      TenantScope scope, long definitionKey, Condition filter, boolean withEnded);

  /// Counts the items that each element of an instance waits for.
  CompletionStage<List<Waiting>> waiting(TenantScope scope, long processInstanceKey);

  /// Counts the instances that have each error.
  ///
  /// @param filter of incidents
  CompletionStage<List<OfError>> incidentsByError(TenantScope scope, Condition filter);

  /// Counts the instances that have each pattern of errors.
  ///
  /// @param filter of incidents
  CompletionStage<List<OfPattern>> incidentsByPattern(TenantScope scope, Condition filter);

  /// Counts the instances that have an incident at each element.
  ///
  /// @param filter of incidents
  CompletionStage<List<StoppedAt>> incidentsByElement(TenantScope scope, Condition filter);

  /// Groups the active incidents. The group that began last comes first.
  ///
  /// @param filter of incidents
  CompletionStage<List<IncidentGroup>> incidentGroups(TenantScope scope, Condition filter);

  /// Counts the instances with an incident in each version, ordered by process definition key.
  ///
  /// @param filter of incidents
  CompletionStage<List<WithIncidents>> incidentsByDefinition(TenantScope scope, Condition filter);

  /// Counts the open message subscriptions of each version.
  ///
  /// @param filter of message subscriptions
  CompletionStage<List<Subscribed>> subscriptions(TenantScope scope, Condition filter);
}
