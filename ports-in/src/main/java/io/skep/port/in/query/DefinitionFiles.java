package io.skep.port.in.query;

import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// Reads deployed forms and decision files with the permission for the process, task or decision
/// that uses them. The returned stages fail like [Queries#one] for that entity.
public interface DefinitionFiles {

  /// Returns the latest version of a process's start [Entity#FORM], regardless of which version was
  /// current when the process was deployed. A staged or rolled-back form counts only for the
  /// process versions of its deployment. Empty if the process names none, or none is deployed.
  CompletionStage<Optional<Hit>> startForm(TenantScope scope, long processDefinitionKey);

  /// Returns the [Entity#FORM] of a user task. Empty if it has none, or the form was deleted.
  CompletionStage<Optional<Hit>> userTaskForm(TenantScope scope, long userTaskKey);

  /// Returns the [Entity#DECISION_REQUIREMENTS] that contain a decision.
  CompletionStage<Hit> requirementsOf(TenantScope scope, long decisionDefinitionKey);
}
