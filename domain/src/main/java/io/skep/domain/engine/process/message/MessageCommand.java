package io.skep.domain.engine.process.message;

import io.skep.domain.cluster.Destination.OfCorrelationKey;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.element.EventDelivery;
import io.skep.domain.engine.process.slot.Homes;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;
import java.util.List;

/// How messages come to those who wait for them.
///
/// Two partitions take part: that of the correlation key keeps messages and subscriptions; that of
/// the instance keeps the counterpart of the subscription. What they tell each other is repeated
/// until it is received and takes effect once, but they may be one and the same.
public sealed interface MessageCommand extends Command {

  /// From a client.
  ///
  /// @param correlationKey empty for a message that is to start instances
  /// @param timeToLiveMs how long it is kept for those who do not wait yet; 0 or less for not at
  ///   all
  /// @param messageId refuses the same message again as long as the first is kept; empty for none
  /// @param businessId only instances with it take the message, and it starts such ones; or empty
  record PublishMessage(
      String name,
      String correlationKey,
      long timeToLiveMs,
      String messageId,
      JsonObject variables,
      String tenantId,
      String businessId)
      implements MessageCommand {
    private static final CommandKind KIND =
        CommandKind.<PublishMessage>to(
                "MESSAGE", "PUBLISH", publish -> new OfCorrelationKey(publish.correlationKey()))
            .permission(CommandPermits.PUBLISH, PublishMessage::name)
            .notAudited()
            .runsWhileSuspended()
            .variables(
                (c, f) ->
                    new PublishMessage(
                        c.name,
                        c.correlationKey,
                        c.timeToLiveMs,
                        c.messageId,
                        f.filter(c.variables),
                        c.tenantId,
                        c.businessId))
            .size(Adds.MESSAGES, c -> Footprint.of(c.variables()));

    /// A message without a business id.
    public PublishMessage(
        String name,
        String correlationKey,
        long timeToLiveMs,
        String messageId,
        JsonObject variables,
        String tenantId) {
      this(name, correlationKey, timeToLiveMs, messageId, variables, tenantId, "");
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// From a client: a message that another engine has kept. It starts no instance now, for it has
  /// had that chance there; it may when an instance ends that holds its correlation key. The answer
  /// has the key 0 if its time is over.
  ///
  /// @param deadlineMs until when it is kept, epoch milliseconds
  /// @param takers ids of the processes that have had it, and do not get it again
  record ImportMessage(
      String name,
      String correlationKey,
      long deadlineMs,
      String messageId,
      JsonObject variables,
      String tenantId,
      String businessId,
      List<String> takers)
      implements MessageCommand {
    /// The most processes that may have had one message.
    public static final int MAX_TAKERS = 1_000;

    private static final CommandKind KIND =
        CommandKind.<ImportMessage>to(
                "MESSAGE", "IMPORT", message -> new OfCorrelationKey(message.correlationKey()))
            .permission(CommandPermits.PUBLISH, ImportMessage::name)
            .notAudited()
            .runsWhileSuspended()
            .variables(
                (c, f) ->
                    new ImportMessage(
                        c.name,
                        c.correlationKey,
                        c.deadlineMs,
                        c.messageId,
                        f.filter(c.variables),
                        c.tenantId,
                        c.businessId,
                        c.takers))
            .size(Adds.MESSAGES, c -> Footprint.of(c.variables()));

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// A message's time is over. Never comes from outside.
  record ExpireMessage(long messageKey) implements MessageCommand {
    private static final CommandKind KIND = CommandKind.step("MESSAGE", "EXPIRE");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// An instance that was started by a message has ended, so the next message with its correlation
  /// key may start one. Never comes from outside.
  record StartNext(String bpmnProcessId, String correlationKey, String tenantId)
      implements MessageCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  // To the partition of the correlation key.

  record OpenSubscription(Waiting waiting) implements MessageCommand {
    private static final CommandKind KIND = CommandKind.ofMembers("MESSAGE_SUBSCRIPTION", "CREATE");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  record CloseSubscription(long subscriptionKey) implements MessageCommand {
    private static final CommandKind KIND = CommandKind.ofMembers("MESSAGE_SUBSCRIPTION", "DELETE");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// The instance is suspended: messages pass it over until its subscription is opened again.
  record PauseSubscription(long subscriptionKey) implements MessageCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Opens a subscription of an instance on this partition again. Never comes from outside.
  record ReopenSubscription(long subscriptionKey) implements MessageCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// The instance was migrated to a process with another id.
  record MigrateSubscription(long subscriptionKey, String bpmnProcessId) implements MessageCommand {
    private static final CommandKind KIND =
        CommandKind.ofMembers("MESSAGE_SUBSCRIPTION", "MIGRATE");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// The instance has the message.
  record AcceptMessage(long subscriptionKey, long messageKey) implements MessageCommand {
    private static final CommandKind KIND =
        CommandKind.ofMembers("MESSAGE_SUBSCRIPTION", "CORRELATE");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// The instance no longer waits: somebody else may have the message.
  record RejectMessage(long subscriptionKey, long messageKey) implements MessageCommand {
    private static final CommandKind KIND = CommandKind.ofMembers("MESSAGE_SUBSCRIPTION", "REJECT");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  // To the partition of the instance.

  /// @param partitionId where the subscription is open now
  record ConfirmSubscription(long subscriptionKey, int partitionId) implements MessageCommand {
    private static final CommandKind KIND =
        CommandKind.ofMembers("PROCESS_MESSAGE_SUBSCRIPTION", "CREATE");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// @param messageKey tells where the answer goes if there is no slot
  /// @param trace the span that has published the message, `null` if that is not known
  /// @param slot where the answer goes once slots have moved, else 0
  record CorrelateMessage(
      long subscriptionKey, long messageKey, JsonObject variables, TraceContext trace, int slot)
      implements MessageCommand, EventDelivery {
    /// A message without a trace.
    public CorrelateMessage(long subscriptionKey, long messageKey, JsonObject variables) {
      this(subscriptionKey, messageKey, variables, null, Homes.NO_SLOT);
    }

    private static final CommandKind KIND =
        CommandKind.ofMembers("PROCESS_MESSAGE_SUBSCRIPTION", "CORRELATE");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
