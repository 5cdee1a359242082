package io.skep.domain.engine.process.message;

import io.skep.domain.cluster.Destination.OfCorrelationKey;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.element.EventDelivery;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;

/// Commands that correlate a message with existing subscriptions, and return the result to the
/// sender.
///
/// The steps are those of [MessageCommand]. The sender's request travels with the commands, so no
/// partition has to store it.
public sealed interface CorrelationCommand extends Command {

  /// From a client. The message is not buffered, and is rejected if no subscription matches.
  ///
  /// @param correlationKey empty for a message that only starts instances
  /// @param businessId as in [MessageCommand.PublishMessage]
  /// @param skipsStartEvents whether only waiting instances get the message
  record CorrelateAtOnce(
      String name,
      String correlationKey,
      JsonObject variables,
      String tenantId,
      String businessId,
      boolean skipsStartEvents)
      implements CorrelationCommand {
    private static final CommandKind KIND =
        CommandKind.<CorrelateAtOnce>to(
                "MESSAGE_CORRELATION",
                "CORRELATE",
                correlate -> new OfCorrelationKey(correlate.correlationKey()))
            .permission(CommandPermits.START_OR_CONTINUE, Correlations::checkPermissions)
            .notAudited()
            .runsWhileSuspended()
            .variables(
                (c, f) ->
                    new CorrelateAtOnce(
                        c.name,
                        c.correlationKey,
                        f.filter(c.variables),
                        c.tenantId,
                        c.businessId,
                        c.skipsStartEvents))
            .size(Adds.MESSAGES, c -> Footprint.of(c.variables()));

    /// A message that also starts processes.
    public CorrelateAtOnce(
        String name,
        String correlationKey,
        JsonObject variables,
        String tenantId,
        String businessId) {
      this(name, correlationKey, variables, tenantId, businessId, false);
    }

    /// A message without a business id.
    public CorrelateAtOnce(
        String name, String correlationKey, JsonObject variables, String tenantId) {
      this(name, correlationKey, variables, tenantId, "");
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To the instance's partition: delivers a message whose sender waits for the result.
  ///
  /// @param request the sender's request, on the partition that generated the message's key
  /// @param trace the sender's span, `null` if that is not known
  /// @param slot as in [MessageCommand.CorrelateMessage]
  record CorrelateAwaited(
      long subscriptionKey,
      long messageKey,
      JsonObject variables,
      long request,
      TraceContext trace,
      int slot)
      implements CorrelationCommand, EventDelivery {
    private static final CommandKind KIND =
        CommandKind.ofMembers("PROCESS_MESSAGE_SUBSCRIPTION", "CORRELATE");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To the correlation key's partition: the answer to a [CorrelateAwaited].
  ///
  /// @param accepted whether the instance took the message; `false` if it was no longer waiting
  record AnswerAwaited(long subscriptionKey, long messageKey, long request, boolean accepted)
      implements CorrelationCommand {
    private static final CommandKind KIND =
        CommandKind.ofMembers("MESSAGE_SUBSCRIPTION", "CORRELATE");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
