package io.skep.domain.engine.admin.rollout;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.StartForms;
import io.skep.domain.engine.process.deployment.rollout.WebhookPairs;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the reasons why a rollout could give an instance the start form or the webhook mapping of
/// another version.
final class StartConflicts {
  private StartConflicts() {}

  /// Why a version cannot be rolled out beside the default; `null` if it can.
  ///
  /// @param condition of the rollout; empty if it has none
  static @Nullable String of(
      ProcessDefinition current, ProcessDefinition candidate, String condition, Turn turn) {
    ConnectorElement webhook = WebhookPairs.changedMessage(current, candidate);
    if (webhook == null) return ofCondition(current, candidate, condition, turn);
    return "Version %d of process '%s' changes the mapping or the correlation key of webhook '%s', but keeps the message name '%s'. A message reaches all versions, so one of them would get the other's variables. %s"
        .formatted(
            candidate.version(),
            candidate.bpmnProcessId(),
            webhook.elementId(),
            webhook.messageName(),
            webhook.trigger() == ConnectorElement.Trigger.MESSAGE_START
                ? "Keep both as they are and use an output mapping, or promote the version without a rollout."
                : "Rename the message in the new version, or promote it without a rollout.");
  }

  /// Why a running rollout cannot get a condition; `null` if it can. Its share can always change.
  static @Nullable String ofChange(
      Rollout running,
      ProcessDefinition current,
      ProcessDefinition candidate,
      String condition,
      Turn turn) {
    return condition.equals(running.condition())
        ? null
        : ofCondition(current, candidate, condition, turn);
  }

  private static @Nullable String ofCondition(
      ProcessDefinition current, ProcessDefinition candidate, String condition, Turn turn) {
    if (condition.isEmpty() || !StartForms.differ(current, candidate, turn.state())) return null;
    return "Versions %d and %d of process '%s' have different start forms. The version is chosen before the user fills in its form, so a condition has no variables to read. Use a share without a condition."
        .formatted(current.version(), candidate.version(), candidate.bpmnProcessId());
  }

  /// Why a release with a changed form cannot be rolled out; `null` if it can.
  ///
  /// @param memberProcessIds the IDs of the release's processes, without their tenant
  static @Nullable String ofForm(
      DeployedResource changedForm, Set<String> memberProcessIds, Turn turn) {
    for (String id : turn.state().processes().idsOf(changedForm.tenantId()))
      if (!memberProcessIds.contains(id) && StartForms.links(id, changedForm, turn.state()))
        return "The release changes form '%s', which is the start form of process '%s'. A start form is shown before an instance exists, so it can only be rolled out with its process. Stage the release again with process '%s', or promote it without a rollout."
            .formatted(changedForm.id(), id, id);
    return null;
  }
}
