package io.skep.domain.engine.admin.slot;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.envelope.IdempotentCommand;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import io.skep.domain.engine.admin.slot.SlotCommand.MoveSlots;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ConfigureUniqueness;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.message.MessageContent;
import io.skep.domain.engine.process.message.MessageEvent;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent;
import io.skep.domain.engine.process.slot.SlotTable;
import io.skep.domain.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Runs a script of messages on several engines. The script fixes the outcome, whenever mail
/// arrives, workers work, leaders change and slots move.
final class SlotRun {
  private static final int KEYS = 4;
  private static final int MAX_PARTITIONS = 4;
  private static final long DAY_MS = 86_400_000;

  /// A request of the script. Those with the same correlation key are sent one after the other.
  record Request(Kind kind, String key, String businessId, int number) {}

  enum Kind {
    /// For a subscription that stays open; not buffered.
    ITEM,
    /// The same, and the client waits for the result.
    AWAITED_ITEM,
    /// The same with an idempotency key, and repeated at the end.
    KEYED_ITEM,
    /// For an instance that is suspended at times; with a message ID that may be a duplicate.
    NOTE,
    /// For instances that wait once, and are created and canceled at any time.
    PAYMENT,
    /// Starts an instance when the previous one of its key has ended.
    ORDER,
    /// Starts an instance when its business ID is free.
    CLAIM
  }

  private final SplittableRandom random;
  private final boolean movesSlots;
  private final UnaryOperator<Command> leader;
  private final Partitions partitions;
  private final List<String> keys;

  /// By message name and correlation key, the numbers of the messages in the order of their
  /// arrival.
  private final Map<String, List<String>> outcome = new TreeMap<>();

  private final Map<String, Deque<Request>> unsent = new TreeMap<>();
  private final Map<String, Integer> redirected = new HashMap<>();
  private final Map<Request, Answer> keyedAnswers = new LinkedHashMap<>();
  private final Map<EngineFixture, Integer> awaitedReplies = new HashMap<>();
  private final List<Long> suspendable = new ArrayList<>();
  private final List<Long> payers = new ArrayList<>();

  /// By instance key, what only one running instance may have.
  private final Map<Long, String> exclusive = new HashMap<>();

  /// @param leader changes what a leader proposes for a move, to plant a bug
  SlotRun(
      List<Request> script,
      SplittableRandom random,
      boolean movesSlots,
      UnaryOperator<Command> leader) {
    this.random = random;
    this.movesSlots = movesSlots;
    this.leader = leader;
    partitions = new Partitions(1 + random.nextInt(2));
    for (Request request : script)
      unsent.computeIfAbsent(request.key(), _ -> new ArrayDeque<>()).add(request);
    keys = unsent.keySet().stream().filter(key -> key.startsWith("key")).toList();
  }

  static List<Request> script(SplittableRandom random, int length, Kind... kinds) {
    List<String> keys = random.ints(KEYS).mapToObj(number -> "key" + number).toList();
    var script = new ArrayList<Request>();
    for (int number = 0; number < length; number++) {
      Kind kind = kinds[random.nextInt(kinds.length)];
      // A claim has a correlation key of its own, so that it waits only for its business ID.
      String key = kind == Kind.CLAIM ? "own" + random.nextInt() : keys.get(random.nextInt(KEYS));
      script.add(new Request(kind, key, keys.get(random.nextInt(2)), number));
    }
    return script;
  }

  Map<String, List<String>> run() {
    prepare();
    while (!unsent.isEmpty()) step();
    finish();
    // Across partitions, the first claim to arrive gets a free ID; and a payment whose instance was
    // canceled is taken later.
    outcome.forEach(
        (stream, numbers) -> {
          if (stream.startsWith("claim") || stream.startsWith("payment")) numbers.sort(null);
        });
    return outcome;
  }

  private void prepare() {
    for (int id = 1; id <= partitions.count(); id++) watch(partitions.get(id));
    partitions.deploy(listening("item"));
    partitions.deploy(listening("note"));
    partitions.deploy(
        ModelBuilder.process("payment")
            .start("start")
            .waitFor("paid", Events.message("payment", "id"))
            .end("end"));
    for (String name : List.of("order", "claim"))
      partitions.deploy(
          ModelBuilder.process(name).startOnMessage("start", name).task("work").end("end"));
    partitions.get(1).process(new ConfigureUniqueness(true));
    if (random.nextBoolean()) watch(partitions.activate());
    for (String key : keys) {
      create("item", key);
      suspendable.add(create("note", key));
    }
    partitions.settle();
  }

  private static ModelBuilder listening(String name) {
    return ModelBuilder.process(name)
        .start("start")
        .task("listen")
        .accompaniedBy("heard", Events.message(name, "id"))
        .end("noted")
        .at("listen")
        .end("end");
  }

  private long create(String processId, String key) {
    return partitions.get(anyPartition()).create(processId, "{\"id\":\"%s\"}".formatted(key));
  }

  private int anyPartition() {
    return 1 + random.nextInt(partitions.count());
  }

  private <T> T any(List<T> items) {
    return items.get(random.nextInt(items.size()));
  }

  private void step() {
    int id = anyPartition();
    EngineFixture partition = partitions.get(id);
    int draw = random.nextInt(200);
    if (draw < 8) send(nextKey());
    else if (draw < 10) work(partition);
    else if (draw < 12) payers.add(create("payment", any(keys)));
    else if (draw < 13) cancelPayer();
    else if (draw < 15) suspendOrResume(any(suspendable));
    else if (draw < 16) partitions.changeLeader(id);
    else if (draw < 20) scale();
    else if (draw < 35) partition.settle();
    else if (draw < 70) workOnSlots(id);
    else if (draw < 75) partitions.bring(id, anyPartition(), 1 + random.nextInt(4));
    else partitions.deliver(id, anyPartition(), 1 + random.nextInt(12));
  }

  /// The key of one of the earliest requests that are left.
  private String nextKey() {
    Comparator<String> byAge = Comparator.comparingInt(key -> unsent.get(key).getFirst().number());
    return any(unsent.keySet().stream().sorted(byAge).limit(KEYS).toList());
  }

  private void work(EngineFixture partition) {
    for (var job : partition.activate("work", 1)) partition.complete(job, "{}");
  }

  private void cancelPayer() {
    if (!payers.isEmpty()) partitions.ofKey(payers.getLast()).cancel(payers.removeLast());
  }

  private void suspendOrResume(long key) {
    EngineFixture partition = partitions.ofKey(key);
    boolean isSuspended = partition.state().elements().get(key).isSuspended();
    partition.process(
        isSuspended ? new ResumeProcessInstance(key) : new SuspendProcessInstance(key));
  }

  private void scale() {
    if (SlotTable.of(partitions.get(1).engine().state()).move() != null) return;
    int least = partitions.initialCount();
    if (partitions.count() == least
        || (partitions.count() < MAX_PARTITIONS && random.nextBoolean()))
      watch(partitions.activate());
    int target =
        random.nextBoolean() ? partitions.count() : random.nextInt(least, partitions.count());
    if (movesSlots) partitions.get(1).process(new MoveSlots(target));
  }

  private void workOnSlots(int id) {
    Command next = partitions.nextSlotWork(id);
    if (next != null) partitions.get(id).process(leader.apply(next));
  }

  /// One attempt, as a gateway makes it whose table may be outdated.
  private void send(String key) {
    Request request = unsent.get(key).getFirst();
    int first = request.kind() == Kind.KEYED_ITEM ? initialHomeOf(key) : anyPartition();
    if (SlotTable.of(partitions.get(first).engine().state()).isInitial())
      first = initialHomeOf(key);
    EngineFixture partition = partitions.get(redirected.getOrDefault(key, first));
    Answer answer = partition.process(commandOf(request)).answer();
    if (answer instanceof Answer.Redirected(int home)) {
      redirected.put(key, home);
      return;
    }
    redirected.remove(key);
    unsent.get(key).removeFirst();
    if (unsent.get(key).isEmpty()) unsent.remove(key);
    if (request.kind() == Kind.AWAITED_ITEM) awaitedReplies.merge(partition, 1, Integer::sum);
    if (request.kind() == Kind.KEYED_ITEM) keyedAnswers.put(request, answer);
    if (answer instanceof Rejection rejection)
      note(rejection.reason().name(), key, "" + request.number());
  }

  private int initialHomeOf(String key) {
    return new Routing(partitions.initialCount()).ofCorrelationKey(key);
  }

  private static Command commandOf(Request request) {
    String key = request.key();
    int number = request.number();
    JsonObject variables = json("{\"n\":%d}".formatted(number));
    var item = new PublishMessage("item", key, 0, "", variables, TENANT);
    return switch (request.kind()) {
      case ITEM -> item;
      case AWAITED_ITEM -> new CorrelateAtOnce("item", key, variables, TENANT);
      case KEYED_ITEM ->
          new IdempotentCommand(item, new KeyedRequest(number, number, 7, DAY_MS, false));
      case NOTE -> new PublishMessage("note", key, DAY_MS, "id" + number % 5, variables, TENANT);
      case PAYMENT -> new PublishMessage("payment", key, DAY_MS, "", variables, TENANT);
      case ORDER -> new PublishMessage("order", key, DAY_MS, "", variables, TENANT);
      case CLAIM ->
          new PublishMessage("claim", key, DAY_MS, "", variables, TENANT, request.businessId());
    };
  }

  private void finish() {
    partitions.settle();
    for (long key : suspendable) partitions.ofKey(key).process(new ResumeProcessInstance(key));
    keyedAnswers.forEach((request, first) -> assertEquals(first, repeat(request), "a repeat"));
    partitions.settle();
    for (boolean isBusy = true; isBusy; partitions.settle()) {
      isBusy = !exclusive.isEmpty();
      for (int id = 1; id <= partitions.count(); id++) partitions.get(id).work("work");
    }
    for (String key : keys) {
      long payer;
      do {
        payer = create("payment", key);
        partitions.settle();
      } while (!partitions.ofKey(payer).isRunning(payer));
    }
    for (int id = 1; id <= partitions.count(); id++) {
      EngineFixture partition = partitions.get(id);
      long replies =
          partition.replies().stream()
              .filter(reply -> reply.answer() instanceof Answer.MessageTaken)
              .count();
      assertEquals((long) awaitedReplies.getOrDefault(partition, 0), replies, "replies on " + id);
      assertEquals(0, partition.state().claims().count(), "business IDs in use");
      assertEquals(0, partition.state().startLocks().count(), "start locks");
    }
    partitions.assertSubscriptionsMatch();
  }

  private Answer repeat(Request request) {
    Answer answer = new Answer.Redirected(initialHomeOf(request.key()));
    for (int hops = 0;
        hops <= MAX_PARTITIONS && answer instanceof Answer.Redirected(int next);
        hops++) answer = partitions.get(next).process(commandOf(request)).answer();
    return answer;
  }

  private void watch(EngineFixture partition) {
    if (random.nextInt(3) == 0) partition.limitFollowUps(2 + random.nextInt(8));
    partition.onStep(
        step -> {
          if (step.fault() != null) throw new AssertionError("a fault in the engine", step.fault());
          step.events().forEach(this::observe);
        });
  }

  private void observe(Event event) {
    if (event instanceof ProcessSubscriptionEvent.MessageCorrelated taken) {
      note(
          taken.start().messageName(),
          taken.start().correlationKey(),
          taken.variables().toString());
    } else if (event instanceof MessageEvent.InstanceStarted started) {
      MessageContent content = started.content();
      String subject =
          content.businessId().isEmpty() ? content.correlationKey() : content.businessId();
      String held = content.name() + " " + subject;
      assertFalse(exclusive.containsValue(held), () -> "two instances of " + held);
      exclusive.put(started.processInstanceKey(), held);
      note(content.name(), subject, content.variables().toString());
    } else if (event instanceof ElementEvent.ElementCompleted completed) {
      exclusive.remove(completed.key());
    }
  }

  private void note(String name, String key, String number) {
    outcome.computeIfAbsent(name + " " + key, _ -> new ArrayList<>()).add(number);
  }
}
