package io.skep.port.in.query;

import io.skep.domain.search.HistoryLoss;
import io.skep.domain.view.field.Condition;
import io.skep.port.in.TenantScope;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Computes the durations of instances and their elements, and their counts over time, from the
/// data that the history still has. Durations are milliseconds, and times are epoch milliseconds.
///
/// The returned stages fail like those of [Queries], and with a [QueryRejectedException] for a
/// period that is empty or outside the years 1970 to 9999, or for an unknown process.
public interface TimeStatistics {
  /// How many buckets a [Throughput] may have.
  int MAX_BUCKETS = 1_000;

  /// How many values of a variable get a [Group] of their own.
  int MAX_GROUP_VALUES = 8;

  /// How many values a page of groups has, see [Grouping#after].
  int GROUP_PAGE_VALUES = 50;

  /// The longest wait is looked up for at most this many elements: those with the most active
  /// instances.
  int MAX_WAITS = 100;

  /// Computes the durations of the instances and elements that ended in the period.
  ///
  /// @param selection names a process, by its id or its key
  /// @param includeWaits whether to look up [OfElement#oldestActiveMs], which takes one search for
  ///   each element
  CompletionStage<Durations> durations(
      TenantScope scope, Selection selection, boolean includeWaits);

  /// Counts instances and incidents in time buckets. Also fails if there would be more than
  /// [#MAX_BUCKETS] buckets.
  ///
  /// @param bucketMs 1 or more; `null` for a round width that gives at most 100 buckets
  /// @param grouping `null` for no groups. Fails with a [ReadForbiddenException] if its variable is
  ///   masked for the caller
  CompletionStage<Throughput> throughput(
      TenantScope scope, Selection selection, @Nullable Long bucketMs, @Nullable Grouping grouping);

  /// Which groups to count.
  ///
  /// @param name of a variable, or a path with dots to a member, such as `customer.zip`. If an
  ///   instance has a variable with the whole name, that variable counts
  /// @param after `null` for the most frequent values. Otherwise it selects a page of all values:
  ///   empty for the first, and then [Throughput#nextGroupsAfter]
  record Grouping(String name, @Nullable String after) {}

  /// Selects the instances to count. A `null` component does not filter.
  ///
  /// @param fromMs inclusive
  /// @param toMs exclusive
  /// @param ofInstance a condition on process instances, [Condition#ALWAYS] for all
  record Selection(
      long fromMs,
      long toMs,
      @Nullable String processDefinitionId,
      @Nullable Long processDefinitionKey,
      @Nullable String tenantId,
      Condition ofInstance) {

    /// The same selection, narrowed by another condition on process instances.
    public Selection and(Condition more) {
      return new Selection(
          fromMs,
          toMs,
          processDefinitionId,
          processDefinitionKey,
          tenantId,
          Condition.all(ofInstance, more));
    }
  }

  /// Percentiles by nearest rank, each rounded down to its bin of
  /// [io.skep.domain.search.Bins.OfDuration].
  record Percentiles(long medianMs, long p95Ms, long maxMs) {}

  /// The counts and durations of the instances of a process or an element.
  ///
  /// @param active how many are active now, regardless of the period
  /// @param incidents how many were raised in the period
  /// @param duration of the completed instances whose start is known, `null` if there are none
  record Figures(
      long completed, long canceled, long active, long incidents, @Nullable Percentiles duration) {}

  /// How many completed instances have met the target time of their version.
  ///
  /// @param total the completed instances that have a target time and a known duration; 0 if none
  record OnTime(long count, long total) {
    public static final OnTime NONE = new OnTime(0, 0);

    /// The sum of several versions or groups.
    public static OnTime sum(Collection<OnTime> all) {
      return new OnTime(
          all.stream().mapToLong(OnTime::count).sum(), all.stream().mapToLong(OnTime::total).sum());
    }
  }

  /// The figures of one version of a process.
  ///
  /// @param version `null`, like the tenant, if the history has only incidents of this version
  record OfVersion(
      long processDefinitionKey,
      @Nullable Long version,
      @Nullable String tenantId,
      Figures figures) {}

  /// The figures of one element. A multi-instance activity counts its iterations, not its body.
  ///
  /// @param oldestActiveMs when its oldest active instance started; `null` if there is none, or if
  ///   it was not looked up
  record OfElement(String elementId, Figures figures, @Nullable Long oldestActiveMs) {}

  /// Shows whether the figures may be incomplete.
  ///
  /// @param losses those that overlap the period, see [HistoryLosses#within]
  /// @param oldestEndMs the earliest end of an instance of any process that is still kept, `null`
  ///   if none has ended
  record Coverage(List<HistoryLoss> losses, @Nullable Long oldestEndMs) {}

  /// The durations of a process in a period.
  ///
  /// @param versions those that have any figure, the newest first
  /// @param elements those that have any figure, ordered by ID
  /// @param onTime by the keys of the versions that have a target time and completed instances
  record Durations(
      Figures instances,
      List<OfVersion> versions,
      List<OfElement> elements,
      Map<Long, OnTime> onTime,
      Coverage coverage) {}

  /// How many instances have started and ended, and how many incidents were raised.
  record Bucket(long fromMs, long started, long completed, long canceled, long incidents) {
    /// Whether nothing happened in it.
    public boolean isEmpty() {
      return started + completed + canceled + incidents == 0;
    }
  }

  /// Which instances a [Group] has.
  enum GroupKind {
    /// The variable has the value of the group.
    VALUE,
    /// The variable has any other value.
    OTHER,
    /// The instance has no such variable.
    MISSING
  }

  /// The instances that share the current value of a variable.
  ///
  /// @param value as JSON; `null` unless the kind is [GroupKind#VALUE]
  /// @param duration of those that completed in the period, `null` if there are none
  record Group(
      GroupKind kind,
      @Nullable String value,
      @Nullable Percentiles duration,
      OnTime onTime,
      List<Bucket> buckets) {}

  /// The counts of a period, in buckets of equal width.
  ///
  /// @param buckets all from the period's start, including empty ones; the last ends with the
  ///   period
  /// @param groups the most frequent value first, or a page of all values; without those whose
  ///   buckets are all empty
  /// @param nextGroupsAfter selects the next page of groups; `null` if there is none
  record Throughput(
      long bucketMs,
      List<Bucket> buckets,
      List<Group> groups,
      @Nullable String nextGroupsAfter,
      Coverage coverage) {
    /// Whether instances may be missing in a bucket of this result or of one of its groups.
    public boolean isIncomplete(Bucket bucket) {
      long endMs = bucket.fromMs() + Math.min(bucketMs, Long.MAX_VALUE - bucket.fromMs());
      return coverage.losses().stream().anyMatch(loss -> loss.overlaps(bucket.fromMs(), endMs));
    }
  }
}
