package io.skep.gateway.instance;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.skep.domain.engine.Answer.MessageTaken;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.json.JsonObject;
import io.skep.domain.problem.ProblemCode;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.MessageDeliveries;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Clock;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Sends the messages that a [ReceiverSearch] has planned.
final class MessageDeliveriesUseCase implements MessageDeliveries {
  private static final long CONFIGURED_TIMEOUT = 0;

  /// How long a subscription may take to reach the partition of its correlation key, and a message
  /// to reach its instance. A search can show the subscription as open meanwhile.
  private static final long TRANSIT_MS = 5_000;

  private static final Reply BLOCKED =
      new Reply.Refused(
          Reply.Reason.INTERRUPTED,
          "an instance that has received it still waits for it with the same correlation key",
          -1);

  private static final Reply MISSED =
      new Reply.Refused(
          Reply.Reason.INTERRUPTED,
          "a selected instance still waits for it, and another instance has received it instead",
          -1);

  private final OpenWork work;
  private final CommandGateway commands;
  private final Clock clock;

  @Inject
  MessageDeliveriesUseCase(OpenWork work, CommandGateway commands, Clock clock) {
    this.work = work;
    this.commands = commands;
    this.clock = clock;
  }

  @Override
  public CompletionStage<Result> plan(TenantScope scope, Selection selection, long waitMs) {
    return CompletableFuture.supplyAsync(
        () -> {
          var search = new ReceiverSearch(work, scope, selection);
          Result plan = search.plan(new SearchPauses(clock, waitMs));
          return plan instanceof Found found
                  && selection.mode() == Mode.ALL
                  && !found.messages().isEmpty()
                  && search.hasStartEvent()
              ? new Found(found.messages(), found.start(), found.pending(), true)
              : plan;
        },
        Thread::startVirtualThread);
  }

  @Override
  public CompletionStage<Result> deliver(
      TenantScope scope,
      Selection selection,
      long waitMs,
      JsonObject variables,
      UnaryOperator<Command> envelope) {
    return CompletableFuture.supplyAsync(
        () -> {
          var search = new ReceiverSearch(work, scope, selection);
          Result plan = search.plan(new SearchPauses(clock, waitMs));
          return plan instanceof Found found
              ? new Delivery(search, selection, variables, envelope).run(found)
              : plan;
        },
        Thread::startVirtualThread);
  }

  private final class Delivery {
    private final ReceiverSearch search;
    private final Selection selection;
    private final JsonObject variables;
    private final UnaryOperator<Command> envelope;

    /// By the message's key.
    private final Map<Long, Message> sent = new LinkedHashMap<>();

    Delivery(
        ReceiverSearch search,
        Selection selection,
        JsonObject variables,
        UnaryOperator<Command> envelope) {
      this.search = search;
      this.selection = selection;
      this.variables = variables;
      this.envelope = envelope;
    }

    Result run(Found plan) {
      Start start = plan.start();
      if (start != null) {
        Reply reply = correlate("", selection.businessId());
        if (reply instanceof Reply.Answered(MessageTaken taken))
          return new Found(
              List.of(),
              new Start(
                  taken.processInstanceKey(),
                  start.processId(),
                  start.version(),
                  start.definitionKey()),
              List.of());
        if (!isNotFound(reply)) return new Failed(reply);
      }
      for (List<Message> messages : byAddress(plan.messages())) {
        Reply failure;
        try {
          failure = isForOneProcess(messages) ? sendToOne(messages) : sendToSeveral(messages);
        } catch (CompletionException e) {
          failure = ReadingException.replyOf(e);
        }
        if (failure != null) return new Failed(sent.isEmpty() ? failure : partial(failure));
      }
      List<Pending> busy = plan.pending().stream().filter(Pending::isBusy).toList();
      if (selection.mode() == Mode.ALL) return new Found(delivered(plan), null, busy);
      if (!sent.isEmpty()) return new Found(delivered(plan), null, List.of());
      String text =
          !busy.isEmpty()
              ? "Expected a selected instance to wait for the message '%s', but it still has open jobs. Check their workers, and send the message again"
              : "Expected a selected instance to wait for the message '%s', or a process to start with it, but there is neither";
      return new Failed(
          new Reply.Answered(
              new Rejection(
                  Rejection.Reason.NOT_FOUND,
                  text.replace("%s", selection.name()),
                  ProblemCode.NO_RECEIVER)));
    }

    /// Sends the messages of an address at which the instances of one process wait.
    ///
    /// @return the failure, or `null`
    private @Nullable Reply sendToOne(List<Message> messages) {
      List<Receiver> receivers = receiversOf(messages);
      var takers = new ArrayList<Long>();
      var unsent = new ArrayList<>(messages);
      for (Message message : messages) {
        if (hasOpenTaker(receivers, takers)) return BLOCKED;
        Reply reply = send(message, receivers);
        if (reply instanceof Reply.Answered(MessageTaken taken)) {
          // The engine has chosen the receiver, and a planned one may have ended meanwhile.
          sent.put(taken.messageKey(), unsent.remove(indexOfTaker(unsent, taken)));
          long taker = taken.processInstanceKey();
          takers.add(taker);
          // A start event takes the message if the subscription is still opening.
          if (receivers.stream().noneMatch(each -> each.processInstanceKey() == taker)
              && search.countWaiting(receivers) > unsent.size()) return MISSED;
        } else if (!isNotFound(reply)) return reply;
      }
      return null;
    }

    /// A non-interrupting subscription would take the messages of those that share its address.
    ///
    /// @param takers the instance that has taken each message so far
    private boolean hasOpenTaker(List<Receiver> receivers, List<Long> takers) {
      if (takers.isEmpty()) return false;
      long taker = takers.getLast();
      List<Receiver> own =
          receivers.stream().filter(each -> each.processInstanceKey() == taker).toList();
      return !own.isEmpty()
          && search.countWaiting(own) > own.size() - Collections.frequency(takers, taker);
    }

    /// Sends the messages of an address that several processes share. A reply names only the first
    /// taker: the message may still be in transit to the others, or have missed a subscription that
    /// was opening. So the history decides which messages are left.
    ///
    /// @return the failure, or `null`
    private @Nullable Reply sendToSeveral(List<Message> messages) {
      List<Message> left = messages;
      while (!left.isEmpty()) {
        Message message = left.getFirst();
        List<Receiver> receivers = receiversOf(left);
        Reply reply = send(message, receivers);
        if (!(reply instanceof Reply.Answered(MessageTaken taken)))
          return isNotFound(reply) ? null : reply;
        sent.put(taken.messageKey(), message);
        List<Receiver> takers = awaitTakers(taken.messageKey(), message.receivers());
        left =
            Set.copyOf(takers).equals(Set.copyOf(message.receivers()))
                ? left.subList(1, left.size())
                : search.replan(message, receivers.stream().filter(not(takers::contains)).toList());
        if (left.isEmpty()) break;
        if (search.countWaiting(takers) > 0) return BLOCKED;
        if (receiversOf(left).size() == receivers.size()) return MISSED;
      }
      return null;
    }

    /// Waits until a message has arrived in each process, or its planned receivers no longer wait.
    private List<Receiver> awaitTakers(long messageKey, List<Receiver> planned) {
      var backoff = new SearchPauses(clock, TRANSIT_MS);
      while (true) {
        boolean isOver = search.countWaiting(planned) == 0;
        List<Receiver> takers =
            search.takersOf(Set.of(messageKey)).getOrDefault(messageKey, List.of());
        if (isOver || takers.size() >= planned.size() || !backoff.pause()) return takers;
      }
    }

    /// The messages that were sent. Those to several processes get their actual receivers.
    private List<Message> delivered(Found plan) {
      List<Message> planned = List.copyOf(sent.values());
      if (planned.isEmpty() || isForOneProcess(plan.messages())) return planned;
      Map<Long, List<Receiver>> takers;
      try {
        takers = search.takersOf(sent.keySet());
      } catch (CompletionException _) {
        // The delivery has succeeded, and an error would make the client repeat it.
        return planned;
      }
      var messages = new ArrayList<Message>();
      for (var entry : sent.entrySet()) {
        Message each = entry.getValue();
        List<Receiver> actual = takers.getOrDefault(entry.getKey(), List.of());
        messages.add(new Message(each.correlationKey(), each.businessId(), actual));
      }
      return List.copyOf(messages);
    }

    /// The reply is "not found" only if the receivers no longer wait.
    ///
    /// @param receivers all at the message's address. The engine chooses the subscription that has
    ///   reached it first, which need not be the planned one
    private Reply send(Message message, List<Receiver> receivers) {
      var backoff = new SearchPauses(clock, TRANSIT_MS);
      while (true) {
        Reply reply = correlate(message.correlationKey(), message.businessId());
        if (!isNotFound(reply) || search.countWaiting(receivers) == 0) return reply;
        if (!backoff.pause())
          return new Reply.Refused(
              Reply.Reason.UNREACHABLE,
              "Expected the subscription to the message '%s' to be open on the partition of its correlation key, but it is not yet: try again"
                  .formatted(selection.name()),
              -1);
      }
    }

    /// Only the first message of a delivery starts processes.
    private Reply correlate(String correlationKey, String businessId) {
      var command =
          new CorrelateAtOnce(
              selection.name(),
              correlationKey,
              variables,
              selection.tenantId(),
              businessId,
              !sent.isEmpty());
      return commands.ask(envelope.apply(command), CONFIGURED_TIMEOUT).join();
    }

    /// Clients repeat a request whose failure says that nothing has happened.
    private Reply partial(Reply failure) {
      String reason =
          switch (failure) {
            case Reply.Refused refused -> refused.message();
            case Reply.Answered(Rejection rejection) -> rejection.message();
            case Reply.Answered other -> other.toString();
          };
      return new Reply.Refused(
          Reply.Reason.INTERRUPTED,
          "Expected the message '%s' to reach all selected instances, but it has reached only some: %s"
              .formatted(selection.name(), reason),
          -1);
    }
  }

  private static Collection<List<Message>> byAddress(List<Message> messages) {
    return messages.stream()
        .collect(
            groupingBy(
                each -> List.of(each.correlationKey(), each.businessId()),
                LinkedHashMap::new,
                toList()))
        .values();
  }

  private static boolean isForOneProcess(List<Message> messages) {
    return messages.stream().allMatch(each -> each.receivers().size() == 1);
  }

  /// The first if the taker is not a planned receiver, such as an instance that was started too.
  private static int indexOfTaker(List<Message> messages, MessageTaken taken) {
    for (int i = 0; i < messages.size(); i++)
      if (messages.get(i).receivers().getFirst().processInstanceKey() == taken.processInstanceKey())
        return i;
    return 0;
  }

  private static List<Receiver> receiversOf(List<Message> messages) {
    return messages.stream().flatMap(each -> each.receivers().stream()).toList();
  }

  private static boolean isNotFound(Reply reply) {
    return reply instanceof Reply.Answered(Rejection rejection)
        && rejection.reason() == Rejection.Reason.NOT_FOUND;
  }
}
