package io.skep.port.in.rollout;

import io.skep.port.in.TenantScope;
import io.skep.port.in.query.TimeStatistics.Figures;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Compares two versions of a process by the instances that started in the same period. An instance
/// counts for the version in which it started, also after a migration.
public interface VersionComparisons {
  /// Counts the instances of both versions in the history, and judges the differences.
  ///
  /// The stage fails like those of [io.skep.port.in.query.Queries], with a
  /// [io.skep.port.in.query.ReadForbiddenException] if the caller may not read the instances, and
  /// with a [io.skep.domain.search.QueryRejectedException] unless there are two such versions.
  CompletionStage<Comparison> compare(TenantScope scope, Question question);

  /// What to compare. A `null` component is derived from the status of the process.
  ///
  /// @param sinceMs the start of the period, in epoch milliseconds
  record Question(
      String tenantId,
      String bpmnProcessId,
      @Nullable Integer baselineVersion,
      @Nullable Integer candidateVersion,
      @Nullable Long sinceMs) {}

  /// The figures of both versions, and what they show.
  ///
  /// @param verdict the first of the measures' verdicts, in the order of [Verdict]
  /// @param summary the verdict as a sentence
  /// @param warnings sentences about what may distort the figures
  record Comparison(
      long sinceMs,
      Side baseline,
      Side candidate,
      List<Measure> measures,
      Verdict verdict,
      String summary,
      List<String> warnings) {}

  /// The instances that started in one version.
  ///
  /// @param versionTag `null` if it has none
  /// @param figures where `incidents` is the number of instances that have had one
  /// @param migrated how many of them were migrated later
  /// @param incidentTypes numbers of instances by error type, sorted
  /// @param endEvents numbers of instances by the ID of an end event that they reached, sorted
  record Side(
      int version,
      long processDefinitionKey,
      @Nullable String versionTag,
      Figures figures,
      long migrated,
      Map<String, Long> incidentTypes,
      Map<String, Long> endEvents) {
    /// How many have started.
    public long instances() {
      return figures.active() + figures.completed() + figures.canceled();
    }
  }

  /// What a [Measure] is about.
  enum Kind {
    INCIDENTS,
    CANCELED,
    END_EVENT,
    DURATION
  }

  /// One line of the comparison. Its values are numbers of instances, or medians in milliseconds,
  /// which are `null` if no instance has completed.
  ///
  /// @param elementId `null` except for an end event
  /// @param text the verdict as a short sentence
  record Measure(
      Kind kind,
      @Nullable String elementId,
      String label,
      @Nullable Long baselineValue,
      @Nullable Long candidateValue,
      Verdict verdict,
      String text) {}

  /// How the candidate compares with the baseline. An earlier constant takes precedence in the
  /// verdict of a whole comparison.
  enum Verdict {
    WORSE,
    /// A difference that is neither better nor worse.
    DIFFERENT,
    TOO_FEW,
    /// Too many instances are still running.
    UNFINISHED,
    BETTER,
    NO_DIFFERENCE
  }
}
