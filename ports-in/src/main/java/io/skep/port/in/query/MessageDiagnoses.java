package io.skep.port.in.query;

import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Explains whether a published message was correlated, and if not, why. The returned stages
/// complete and fail like those of [Queries].
public interface MessageDiagnoses {
  /// Fails with a [QueryRejectedException] if the history has no such message in the scope.
  CompletionStage<Diagnosis> of(TenantScope scope, long messageKey);

  /// The outcome of a message.
  ///
  /// @param message of [io.skep.domain.view.Entity#MESSAGE]
  /// @param correlations of [io.skep.domain.view.Entity#CORRELATED_MESSAGE_SUBSCRIPTION]
  /// @param nearest `null` if the message was correlated, or nothing in the scope resembles it
  record Diagnosis(Hit message, List<Hit> correlations, @Nullable Nearest nearest) {}

  /// The subscription or start event that came closest to matching a message.
  ///
  /// @param correlationKey `null` for a start event, which accepts any key
  /// @param processInstanceKey 0 for a start event
  /// @param differences at least one
  record Nearest(
      String messageName,
      @Nullable String correlationKey,
      String tenantId,
      String processDefinitionId,
      String elementId,
      long processInstanceKey,
      List<Difference> differences) {}

  /// One difference between the message and the subscription.
  ///
  /// @param text a sentence for users
  record Difference(Kind kind, String text) {}

  /// Why a message was not correlated with a subscription.
  enum Kind {
    NAME,
    NAME_CASE,
    NAME_BLANKS,
    CORRELATION_KEY,
    CORRELATION_KEY_CASE,
    CORRELATION_KEY_BLANKS,
    TENANT,
    /// The message had expired before the subscription was opened.
    TOO_EARLY,
    /// The subscription was closed before the message was published.
    TOO_LATE,
    /// The subscription matches, but its instance was suspended, or it was just being opened or
    /// closed.
    NOT_READY,
    /// An instance that a message with the same correlation key had started was still running.
    INSTANCE_RUNNING,
    /// The message has a business id, and the subscription has another or none.
    BUSINESS_ID,
    /// Business IDs must be unique, and an instance with the message's business ID was running.
    BUSINESS_ID_IN_USE
  }
}
