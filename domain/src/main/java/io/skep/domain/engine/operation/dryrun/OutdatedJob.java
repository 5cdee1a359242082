package io.skep.domain.engine.operation.dryrun;

import java.util.List;
import java.util.Map;

/// A job that a migration would keep, although the target defines another type for it.
///
/// @param targetType the type in the target; its expression if that cannot be evaluated; empty if
///   the job is for a listener that the target does not have
public record OutdatedJob(String tenantId, String type, String targetType) {
  /// No tenant ID contains it.
  private static final char SEPARATOR = ':';

  /// The [Effect#detail] of the migrated job. Gateways of 0.5 ignore a job's detail, whereas they
  /// could not read an answer with another component.
  public String detail() {
    return tenantId + SEPARATOR + targetType;
  }

  /// Adds the outdated jobs among the effects of a dry run to counts.
  public static void count(List<Effect> effects, Map<OutdatedJob, Long> counts) {
    for (Effect effect : effects) {
      String detail = effect.detail();
      int end = detail.indexOf(SEPARATOR);
      if (effect.subject() != Effect.Subject.JOB || end < 0) continue;
      var job = new OutdatedJob(detail.substring(0, end), effect.name(), detail.substring(end + 1));
      counts.merge(job, 1L, Long::sum);
    }
  }
}
