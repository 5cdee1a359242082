package io.skep.domain.engine.process.deployment.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.State;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.expression.StartForm;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the start forms of the versions in a rollout. A gateway shows them, and draws the version
/// if they differ.
public final class StartForms {
  private StartForms() {}

  /// Whether two versions show different forms, or only one shows a form. Compares the content,
  /// because a deployment also makes new versions of its unchanged forms.
  public static boolean differ(ProcessDefinition one, ProcessDefinition other, State state) {
    return !schemaOf(one, state).equals(schemaOf(other, state));
  }

  /// Whether the default version of a process, or the candidate of its rollout, has a deployed form
  /// as its start form. Loads no model.
  public static boolean links(String bpmnProcessId, DeployedResource form, State state) {
    ProcessRelease process = Rollouts.of(state).process(bpmnProcessId, form.tenantId());
    Rollout rollout = process.running();
    if (rollout != null && links(rollout.candidateKey(), form, state)) return true;
    for (ListedVersion each : state.processes().listed(bpmnProcessId, form.tenantId()).reversed())
      if (process.find(each.version(), each.deploymentKey()) == null)
        return links(each.key(), form, state);
    return false;
  }

  private static boolean links(long definitionKey, DeployedResource form, State state) {
    return state.processes().has(definitionKey)
        && state
            .processes()
            .startForm(definitionKey)
            .equals(Optional.of(new StartForm(form.id(), "")));
  }

  /// A sentence if a start with a form never reaches the candidate.
  static List<String> warnings(
      Rollout rollout, ProcessDefinition current, ProcessDefinition candidate, State state) {
    StartForm form = state.processes().startForm(candidate.key()).orElse(null);
    if (form != null && form.isLinked() && deployed(form, candidate, state) == null)
      return List.of(
          "The start form '%s' of version %d is not deployed, so users who start the process get version %d. Deploy the form."
              .formatted(form.id(), candidate.version(), current.version()));
    // Such a condition is refused, but an earlier release or a later form can have caused it.
    if (!rollout.condition().isEmpty() && differ(current, candidate, state))
      return List.of(
          "The versions have different start forms, so users who start the process get version %d while the rollout has a condition."
              .formatted(current.version()));
    return List.of();
  }

  private static Optional<String> schemaOf(ProcessDefinition version, State state) {
    return state
        .processes()
        .startForm(version.key())
        .map(
            form -> {
              if (!form.isLinked()) return form.embeddedSchema();
              DeployedResource file = deployed(form, version, state);
              return file == null ? "" : new String(file.resource().content(), UTF_8);
            });
  }

  private static @Nullable DeployedResource deployed(
      StartForm form, ProcessDefinition version, State state) {
    return state.resources().bound(ResourceKind.FORM, form.id(), Binding.LATEST, version);
  }
}
