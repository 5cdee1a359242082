package io.skep.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.element.ElementEvent.ElementCompleted;
import io.skep.domain.engine.process.element.ElementEvent.ElementTerminated;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent.MessageCorrelated;
import io.skep.domain.engine.process.variable.VariableEvent.VariableCreated;
import io.skep.domain.json.JsonObject;
import io.skep.port.out.Reply;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Publishes numbered messages and creates instances with unique business IDs, and checks the
/// outcome in the records.
final class ScalingClients {
  private static final long TIMEOUT_MS = 6_000;
  private static final long TIME_TO_LIVE_MS = 86_400_000;
  private static final List<String> RECEIVERS =
      List.of(ScalingModels.LOOP, ScalingModels.LISTENER, ScalingModels.STARTER);

  long messagesArrived;
  long ordersCreated;
  long ordersRejected;

  private final ScalingCluster cluster;
  private final SplittableRandom random;
  private final long longestPauseMs;
  private final Map<String, Conversation> conversations = new HashMap<>();
  private final Set<Conversation> unfinished = new LinkedHashSet<>();

  /// The business IDs and correlation keys that only one running instance may have.
  private final Map<String, Long> holders = new HashMap<>();

  private final Map<Long, String> held = new HashMap<>();

  /// The business IDs that still have to start an instance, which shows that they are free.
  private final Set<String> ordering = new TreeSet<>();

  private boolean isDeployed;
  private boolean isEnding;

  /// @param longestPauseMs between two requests of one client
  ScalingClients(ScalingCluster cluster, long longestPauseMs) {
    this.cluster = cluster;
    this.longestPauseMs = longestPauseMs;
    random = cluster.random().split();
    cluster.records.onRecord(this::check);
  }

  void deploy() {
    send(
        new DeployResources(List.of(ScalingModels.FILE), Clients.TENANT),
        reply -> {
          if (reply instanceof Reply.Answered(Rejection rejection))
            throw new AssertionError(rejection.message());
          isDeployed = reply instanceof Reply.Answered;
          if (!isDeployed) soon(this::deploy);
        });
  }

  boolean isDeployed() {
    return isDeployed;
  }

  /// @param keys how many correlation keys are in use at a time
  void start(int keys) {
    for (int i = 0; i < keys; i++) soon(this::converse);
    for (int i = 0; i < keys / 3; i++) {
      String businessId = "order-" + i;
      ordering.add(businessId);
      soon(() -> order(businessId));
    }
  }

  /// Sends no further messages, and uses each business ID once more.
  void end() {
    isEnding = true;
  }

  /// What has not ended yet, empty if nothing.
  String unfinished() {
    if (!unfinished.isEmpty()) return "messages of " + unfinished.iterator().next();
    if (!ordering.isEmpty()) return "the business IDs " + ordering + " to be free";
    return holders.isEmpty() ? "" : "the instances " + holders + " to end";
  }

  // ---- messages

  private void converse() {
    if (isEnding) return;
    String process = RECEIVERS.get(random.nextInt(RECEIVERS.size()));
    var talk = new Conversation(process, "key-" + conversations.size(), random.nextInt(5, 25));
    conversations.put(talk.key, talk);
    if (process.equals(ScalingModels.STARTER)) {
      unfinished.add(talk);
      publish(talk, 0);
      return;
    }
    // Publishing begins when the records show the instance, which may be after a timeout.
    send(
        creation(process, "{\"key\":\"%s\"}".formatted(talk.key)),
        _ -> {
          if (talk.instanceKey == 0) soon(this::converse);
        });
  }

  private void publish(Conversation talk, int number) {
    if (number == talk.length || isEnding) finish(talk);
    else publish(talk, number, random.nextBoolean() ? "id-" + number : "");
  }

  /// A message with an ID is repeated until it is acknowledged. One without is sent once.
  private void publish(Conversation talk, int number, String messageId) {
    String json =
        talk.process.equals(ScalingModels.STARTER)
            ? "{\"exclusive\":\"%s\",\"start\":\"%1$s:%d\"}"
            : "{\"message\":\"%s:%d\"}";
    JsonObject variables = EngineFixture.json(json.formatted(talk.key, number));
    send(
        new PublishMessage(
            talk.process, talk.key, TIME_TO_LIVE_MS, messageId, variables, Clients.TENANT),
        reply -> {
          if (reply instanceof Reply.Answered(Rejection rejection))
            assertEquals(Rejection.Reason.ALREADY_EXISTS, rejection.reason(), rejection::message);
          if (reply instanceof Reply.Refused refused) {
            if (!messageId.isEmpty()) {
              soon(() -> publish(talk, number, messageId));
              return;
            }
            if (refused.reason().isCertainlyNotRun()) talk.refused(number);
          } else {
            talk.acknowledged(number);
          }
          // Messages in quick succession wait in the buffer.
          if (random.nextBoolean()) publish(talk, number + 1);
          else soon(() -> publish(talk, number + 1));
        });
  }

  /// Cancels the instance after the last message, so that its partition can be removed.
  private void finish(Conversation talk) {
    if (talk.firstMissing() >= 0) {
      soon(() -> finish(talk));
    } else if (talk.instanceKey == 0) {
      unfinished.remove(talk);
      soon(this::converse);
    } else {
      soon(() -> send(new CancelProcessInstance(talk.instanceKey), _ -> finish(talk)));
    }
  }

  // ---- business IDs

  private void order(String businessId) {
    boolean isLast = isEnding;
    var details = new InstanceDetails(List.of(), businessId, List.of());
    send(
        creation(ScalingModels.ORDER, "{\"exclusive\":\"%s\"}".formatted(businessId))
            .with(List.of(), details),
        reply -> {
          boolean isCreated = reply instanceof Reply.Answered(Answer.InstanceCreated _);
          if (isCreated) ordersCreated++;
          else if (reply instanceof Reply.Answered) ordersRejected++;
          if (isCreated && isLast) ordering.remove(businessId);
          else soon(() -> order(businessId));
        });
  }

  // ---- records

  private void check(Record record) {
    switch (record.content()) {
      case MessageCorrelated correlated -> arrived(text(correlated.variables().value(0)));
      case VariableCreated variable when variable.scopeKey() == variable.processInstanceKey() ->
          created(variable);
      case ElementCompleted(var place) -> holders.remove(held.remove(place.key()));
      case ElementTerminated(var place) -> {
        for (Conversation talk : unfinished)
          if (talk.instanceKey == place.key()) talk.instanceKey = 0;
      }
      default -> {}
    }
  }

  private void created(VariableCreated variable) {
    String value = text(variable.value());
    long instanceKey = variable.processInstanceKey();
    switch (variable.name()) {
      case "start" -> arrived(value);
      case "exclusive" -> {
        assertNull(
            holders.put(value, instanceKey),
            () -> "instance %d is the second for %s".formatted(instanceKey, value));
        held.put(instanceKey, value);
      }
      case "key" -> {
        Conversation talk = conversations.get(value);
        assertEquals(0, talk.instanceKey, () -> "two instances were created for '" + value + "'");
        talk.instanceKey = instanceKey;
        unfinished.add(talk);
        cluster.timeline().in(0, () -> publish(talk, 0));
      }
      default -> {}
    }
  }

  private void arrived(String keyAndNumber) {
    String[] parts = keyAndNumber.split(":", 2);
    conversations.get(parts[0]).arrived(Integer.parseInt(parts[1]));
    messagesArrived++;
  }

  private static String text(byte[] json) {
    return new String(json, 1, json.length - 2, UTF_8);
  }

  // ---- requests

  private static CreateProcessInstance creation(String process, String json) {
    return new CreateProcessInstance(
        process, -1, -1, EngineFixture.json(json), null, Clients.TENANT);
  }

  private void soon(Runnable action) {
    cluster.timeline().in(1 + random.nextLong(longestPauseMs), action);
  }

  /// Sends a command through any gateway. The client times out if that gateway dies.
  private void send(Command command, Consumer<Reply> then) {
    var once = new Connection.Once(0, reply -> cluster.timeline().in(0, () -> then.accept(reply)));
    GatewayProcess gateway = cluster.gateways.get(random.nextInt(ScalingCluster.GATEWAYS));
    if (gateway == null) {
      soon(() -> send(command, then));
      return;
    }
    var timeout = new Reply.Refused(Reply.Reason.TIMEOUT, "no answer", -1);
    cluster.timeline().in(TIMEOUT_MS + 1_000, () -> once.onReply(timeout));
    gateway.machine.run(() -> gateway.commands.send(command, TIMEOUT_MS, once));
  }
}
