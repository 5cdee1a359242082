package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.cluster.Routing;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ReportMappingFallbacks;
import java.util.ArrayList;
import java.util.List;

/// Counts the webhook requests for which a rollout chose its candidate, but the default version
/// started, because the candidate's mapping had no result.
///
/// @param counts the partition's own, and on partition 1 the latest report of each other partition
public record MappingFallbacks(List<ReportMappingFallbacks> counts) {
  private static final RecordForm<MappingFallbacks> FORM = RecordForm.of(MappingFallbacks.class);

  /// Stored like a cluster setting, but each partition has its own value.
  public static final ClusterSetting<MappingFallbacks> SETTING =
      ClusterSetting.of(
          "mapping-fallbacks", new MappingFallbacks(List.of()), FORM::write, FORM::read);

  /// Counts a request for the rollout of a candidate. Reports to partition 1 whenever the count has
  /// doubled.
  public static void count(ProcessDefinition candidate, Turn turn) {
    Rollout rollout = Rollouts.of(turn.state()).runningFor(candidate.key());
    if (rollout == null) return;
    int partitionId = turn.state().partitionId();
    long count = 1;
    for (ReportMappingFallbacks each : of(turn.state()).counts)
      if (each.rolloutId() == rollout.id() && each.partitionId() == partitionId)
        count += each.count();
    var report = new ReportMappingFallbacks(rollout.id(), partitionId, count);
    of(turn.state()).with(report).save(turn);
    if (partitionId != Routing.DEPLOYMENT_PARTITION
        && Long.bitCount(count) == 1
        && !turn.isDryRun()) Mail.deliver(Routing.DEPLOYMENT_PARTITION, report, turn);
  }

  /// A copy with a count in place of its partition's earlier one.
  public MappingFallbacks with(ReportMappingFallbacks report) {
    var all = new ArrayList<>(counts);
    all.removeIf(
        each ->
            each.rolloutId() == report.rolloutId() && each.partitionId() == report.partitionId());
    all.add(report);
    return new MappingFallbacks(List.copyOf(all));
  }

  /// Deletes the counts of the rollouts that no longer run.
  public static void dropEnded(Turn turn) {
    of(turn.state()).save(turn);
  }

  /// A lower bound for all partitions, as partition 1 knows it.
  static long total(long rolloutId, State state) {
    return of(state).counts.stream()
        .filter(each -> each.rolloutId() == rolloutId)
        .mapToLong(ReportMappingFallbacks::count)
        .sum();
  }

  /// The counts of a partition.
  public static MappingFallbacks of(State state) {
    return state.settings().get(SETTING);
  }

  /// Makes these the counts of the partition, without those of rollouts that have ended.
  public void save(Turn turn) {
    Rollouts rollouts = Rollouts.of(turn.state());
    var left =
        new MappingFallbacks(
            counts.stream().filter(each -> rollouts.running(each.rolloutId()) != null).toList());
    if (!left.equals(of(turn.state()))) turn.append(new SettingChanged<>(-1, SETTING, left));
  }
}
