package io.skep.port.in.query;

import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Tells what has become of a message, and why. Answers come and fail as those of [Queries] do.
public interface MessageDiagnoses {
  /// Fails with a [QueryRejectedException] if the history has no such message in the scope.
  CompletionStage<Diagnosis> of(TenantScope scope, long messageKey);

  /// What has become of a message.
  ///
  /// @param message of [io.skep.domain.view.Entity#MESSAGE]
  /// @param correlations of [io.skep.domain.view.Entity#CORRELATED_MESSAGE_SUBSCRIPTION]
  /// @param nearest `null` if somebody has had the message, or nothing in the scope resembles it
  record Diagnosis(Hit message, List<Hit> correlations, @Nullable Nearest nearest) {}

  /// The subscription or start event that a message came nearest to.
  ///
  /// @param correlationKey `null` for a start event, which takes any
  /// @param processInstanceKey 0 for a start event
  /// @param differences one at least
  record Nearest(
      String messageName,
      @Nullable String correlationKey,
      String tenantId,
      String processDefinitionId,
      String elementId,
      long processInstanceKey,
      List<Difference> differences) {}

  /// One thing that differs.
  ///
  /// @param text a sentence for people
  record Difference(Kind kind, String text) {}

  /// What has kept a message and a subscription apart.
  enum Kind {
    NAME,
    NAME_CASE,
    NAME_BLANKS,
    CORRELATION_KEY,
    CORRELATION_KEY_CASE,
    CORRELATION_KEY_BLANKS,
    TENANT,
    /// The message had expired when the waiting began.
    TOO_EARLY,
    /// The waiting had ended when the message came.
    TOO_LATE,
    /// The subscription fits, but its instance was suspended, or it was just being opened or
    /// closed.
    NOT_READY,
    /// An instance that a message with the same correlation key had started was still running.
    INSTANCE_RUNNING,
    /// The message has a business id, and the subscription has another or none.
    BUSINESS_ID,
    /// Business ids are unique, and an instance with that of the message was running.
    BUSINESS_ID_IN_USE
  }
}
