package io.skep.gateway.batch;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.ChangeTried;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.dryrun.Effect;
import io.skep.domain.engine.operation.dryrun.InstanceFate;
import io.skep.domain.engine.operation.dryrun.OutdatedJob;
import io.skep.port.in.BatchDryRuns;
import io.skep.port.in.BatchDryRuns.EffectCount;
import io.skep.port.in.BatchDryRuns.Refusal;
import io.skep.port.in.BatchDryRuns.Summary;
import io.skep.port.in.OutdatedJobs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Sums the results of a batch's dry runs into a summary. Not thread-safe.
final class DryRunCounts {
  private final Map<Effect.Subject, Map<Effect.Action, Long>> effects =
      new EnumMap<>(Effect.Subject.class);
  private final Map<Rejection, List<Long>> refusals = new LinkedHashMap<>();
  private final Map<OutdatedJob, Long> outdatedJobs = new LinkedHashMap<>();
  private int accepted;
  private int refused;
  private int completed;
  private int terminated;
  private int withNewIncidents;
  private int incomplete;

  void add(long processInstanceKey, Answer answer) {
    if (answer instanceof Rejection(Rejection.Reason reason, String message, _)) {
      refused++;
      var general =
          new Rejection(reason, message.replace(Long.toString(processInstanceKey), "KEY"));
      refusals.computeIfAbsent(general, _ -> new ArrayList<>()).add(processInstanceKey);
    } else {
      add((ChangeTried) answer);
    }
  }

  private void add(ChangeTried tried) {
    accepted++;
    InstanceFate fate = tried.fate();
    if (fate == InstanceFate.COMPLETED) completed++;
    if (fate == InstanceFate.TERMINATED || fate == InstanceFate.TERMINATING) terminated++;
    if (tried.newIncidents() > 0) withNewIncidents++;
    if (tried.isUnfinished() || tried.omittedEffects() > 0) incomplete++;
    OutdatedJob.count(tried.effects(), outdatedJobs);
    for (Effect effect : tried.effects())
      effects
          .computeIfAbsent(effect.subject(), _ -> new EnumMap<>(Effect.Action.class))
          .merge(effect.action(), 1L, Long::sum);
  }

  Map<OutdatedJob, Long> outdatedJobs() {
    return outdatedJobs;
  }

  /// @param jobs the [#outdatedJobs] with their workers
  Summary summary(List<OutdatedJobs.Group> jobs) {
    var counts = new ArrayList<EffectCount>();
    effects.forEach(
        (subject, actions) ->
            actions.forEach(
                (action, count) -> counts.add(new EffectCount(subject, action, count))));
    List<Refusal> reasons =
        refusals.entrySet().stream()
            .map(each -> refusal(each.getKey(), each.getValue()))
            .sorted(Comparator.comparingInt(Refusal::count).reversed())
            .limit(BatchDryRuns.MAX_NAMED)
            .toList();
    return new Summary(
        accepted,
        refused,
        completed,
        terminated,
        withNewIncidents,
        incomplete,
        counts,
        reasons,
        jobs);
  }

  private static Refusal refusal(Rejection why, List<Long> keys) {
    List<Long> named = keys.stream().limit(BatchDryRuns.MAX_NAMED).toList();
    return new Refusal(why.reason(), why.message(), keys.size(), named);
  }
}
