package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.State;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.event.TimerStartEvent;
import io.skep.domain.engine.process.element.model.Element;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What clients see of the versions and the rollout of a process. Read from partition 1.
///
/// @param defaultVersion `null` if all versions are withheld
/// @param withheld newest first
/// @param rollout `null` if there is none
/// @param figures of the rollout, up to a stop by its guard
/// @param warnings sentences about triggers that do not start what a user may expect
public record ReleaseStatus(
    String tenantId,
    String bpmnProcessId,
    @Nullable ListedVersion defaultVersion,
    List<Withheld> withheld,
    @Nullable Rollout rollout,
    RolloutFigures figures,
    List<String> warnings) {

  /// A version that is staged, or else rolled back.
  public record Withheld(ListedVersion listed, boolean isStaged) {}

  /// The status of all processes that have a withheld version or a rollout.
  ///
  /// @param tenantIds empty for all tenants
  public static List<ReleaseStatus> all(List<String> tenantIds, State state) {
    var all = new ArrayList<ReleaseStatus>();
    for (ProcessRelease process : Rollouts.of(state).processes())
      if (tenantIds.isEmpty() || tenantIds.contains(process.tenantId()))
        all.addAll(of(process.bpmnProcessId(), process.tenantId(), false, state));
    // A forced recovery can leave entries for versions that were lost.
    all.removeIf(status -> status.withheld.isEmpty() && status.rollout == null);
    return all;
  }

  /// The status of one process, or an empty list if it is not deployed.
  public static List<ReleaseStatus> of(String bpmnProcessId, String tenantId, State state) {
    return of(bpmnProcessId, tenantId, true, state);
  }

  /// @param readsFiles whether to warn about other changed members, for which files are compared
  private static List<ReleaseStatus> of(
      String bpmnProcessId, String tenantId, boolean readsFiles, State state) {
    List<ListedVersion> versions = state.processes().listed(bpmnProcessId, tenantId);
    if (versions.isEmpty()) return List.of();
    ProcessRelease process = Rollouts.of(state).process(bpmnProcessId, tenantId);
    ListedVersion current = null;
    var withheld = new ArrayList<Withheld>();
    for (ListedVersion each : versions.reversed()) {
      WithheldVersion entry = process.find(each.version(), each.deploymentKey());
      if (entry != null) withheld.add(new Withheld(each, !entry.isRolledBack()));
      else if (current == null) current = each;
    }
    Rollout rollout = process.rollout();
    List<String> warnings =
        current == null
            ? List.of("The process has no default version. Promote a version to release it.")
            : warningsOf(process.running(), state);
    if (current != null && readsFiles) {
      warnings = new ArrayList<>(warnings);
      warnings.addAll(ReleaseWarnings.ofProcess(process, versions, current, state));
    }
    return List.of(
        new ReleaseStatus(
            tenantId,
            bpmnProcessId,
            current,
            withheld,
            rollout,
            figuresOf(rollout, state),
            warnings));
  }

  /// A copy with one more warning.
  public ReleaseStatus withWarning(String sentence) {
    var all = new ArrayList<>(warnings);
    all.add(sentence);
    return new ReleaseStatus(
        tenantId, bpmnProcessId, defaultVersion, withheld, rollout, figures, all);
  }

  static RolloutFigures figuresOf(@Nullable Rollout rollout, State state) {
    if (rollout == null) return RolloutFigures.NONE;
    Rollout.GuardStop stop = rollout.stop();
    return stop == null ? RolloutCounts.of(state).total(rollout.id()) : stop.figures();
  }

  static List<String> warningsOf(@Nullable Rollout running, State state) {
    if (running == null) return List.of();
    ProcessDefinition current = state.processes().get(running.defaultKey());
    ProcessDefinition candidate = state.processes().get(running.candidateKey());
    if (current == null || candidate == null) return List.of();
    var warnings = new ArrayList<String>();
    for (String id : StartEventPairs.unpaired(current, candidate))
      warnings.add(
          "Start event '%s' has no counterpart in version %d, so all its instances stay in version %d."
              .formatted(id, candidate.version(), current.version()));
    for (String id : StartEventPairs.unpaired(candidate, current))
      warnings.add(
          "Start event '%s' has no counterpart in version %d, so it does not fire before version %d is promoted."
              .formatted(id, current.version(), candidate.version()));
    for (Element event : candidate.model().elements()) {
      if (!(event instanceof TimerStartEvent)) continue;
      Element old = StartEventPairs.counterpart(event, candidate, current);
      if (old != null && !StartEventPairs.hasSameTrigger(old, event))
        warnings.add(
            "Start event '%s' keeps the schedule of version %d until version %d is promoted."
                .formatted(event.id(), current.version(), candidate.version()));
    }
    warnings.addAll(WebhookPairs.warnings(current, candidate));
    long fallbacks = MappingFallbacks.total(running.id(), state);
    if (fallbacks > 0)
      warnings.add(
          "At least %d of the webhook requests for version %d started version %d instead, because they had no result of the new mapping. The gateway logs why a mapping fails. A gateway of 0.5 evaluates only the default version's mapping."
              .formatted(fallbacks, candidate.version(), current.version()));
    warnings.addAll(StartForms.warnings(running, current, candidate, state));
    return Collections.unmodifiableList(warnings);
  }
}
