package io.skep.domain.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.kernel.due.DueIndex.Due;
import io.skep.domain.engine.kernel.due.DueIndex.Kind;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.operation.transfer.receipt.Receipt;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInvariants;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobState;
import io.skep.domain.engine.process.message.Message;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.timer.StartTimer;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.variable.ValueTable;
import io.skep.domain.engine.process.variable.ValueUse;
import io.skep.domain.engine.process.variable.VariableScope;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// What must hold of a state between two turns: every row belongs to a living element instance, and
/// every index says what the rows say.
public final class StateInvariants {
  private final State state;
  private final Set<Due> due = new HashSet<>();
  private static final Comparator<Job> HAND_OUT =
      Comparator.comparingInt(Job::priority).reversed().thenComparingLong(Job::position);

  private final TreeMap<String, TreeSet<Job>> activatable = new TreeMap<>();
  private final Map<Long, Integer> valueReferences = new TreeMap<>();
  private int instances;
  private int variableScopes;
  private final Map<PartKind, Integer> parts = new EnumMap<>(PartKind.class);
  private int awaitedResults;
  private int startLocks;

  private StateInvariants(State state) {
    this.state = state;
  }

  /// @param lossless whether no follow-up was ever left out because of a fault: then, once there is
  ///   nothing left to do, everything that lives must wait for something
  public static void check(State state, boolean lossless) {
    // An instance that is suspended or stopped has steps left that it does not take.
    boolean isAtRest =
        lossless
            && state.backlog().isEmpty()
            && state.elements().queued().isEmpty()
            && state.elements().suspended().isEmpty()
            && Arrays.stream(state.elements().sortedKeys())
                .noneMatch(key -> state.elements().get(key).isStopped());
    new ElementInvariants(state.elements(), isAtRest).check();
    if (lossless) Standstill.reasons(state);
    new StateInvariants(state).checkRows();
    QueueInvariants.check(state);
    WeightInvariants.check(state);
  }

  private void checkRows() {
    for (long key : state.elements().sortedKeys()) checkBelongings(state.elements().get(key));
    assertEquals(variableScopes, state.variables().size(), "variable scopes without an element");
    ValueTable values = state.variables().values();
    assertEquals(valueReferences.size(), values.count(), "values without a variable");
    valueReferences.forEach(
        (key, count) -> assertEquals(count, values.references(key), "references"));
    assertEquals(awaitedResults, state.awaitedResults().size(), "results of no instance");
    for (PartKind kind : PartKind.values()) {
      int size = state.elements().parts(kind).size();
      assertEquals(parts.getOrDefault(kind, 0), size, () -> kind + " without an element");
    }
    int signals = state.signalSubscriptions().size();
    assertEquals(signals, state.signalSubscriptions().count(), "known to signals");
    checkMessages();
    assertEquals(startLocks, state.startLocks().size(), "locks of no instance");
    assertEquals(startLocks, state.startLocks().count(), "known locks");
    for (StartTimer timer : state.startTimers().all())
      if (!timer.isPaused()) due.add(due(timer.start().dueAtMs(), Kind.START, timer.key()));
    for (long key : state.distributions().sortedKeys()) {
      due.add(due(state.distributions().get(key).started().answerAtMs(), Kind.DEPLOYMENT, key));
    }
    checkIndexes();
  }

  private void checkMessages() {
    int messages = 0;
    for (long key : state.aggregates().sortedKeys()) {
      Message message = state.messages().get(key);
      if (message == null) continue;
      messages++;
      due.add(due(message.dueAtMs(), Kind.MESSAGE, key));
    }
    for (long key : state.aggregates().sortedKeys()) {
      Receipt receipt = state.receipts().get(key);
      if (receipt != null) due.add(due(receipt.dueAtMs(), Kind.RECEIPT, key));
    }
    int lockCopies = 0;
    for (long key : state.aggregates().sortedKeys())
      if (state.elements().get(key) == null && state.startLocks().heldBy(key) != null) lockCopies++;
    startLocks += lockCopies;
    int keyPages = 0;
    for (long key : state.aggregates().sortedKeys()) {
      long expiresAtMs = state.idempotencyKeys().expiryOfPage(key);
      if (expiresAtMs == 0) continue;
      keyPages++;
      due.add(due(expiresAtMs, Kind.KEY_PAGE, key));
    }
    assertEquals(messages, state.messages().size(), "messages");
    assertEquals(messages, state.messages().count(), "messages at addresses");
    int subscriptions = state.messageSubscriptions().size();
    assertEquals(subscriptions, state.messageSubscriptions().count(), "subscriptions by key");
    assertTrue(state.messageSubscriptions().freeCount() <= subscriptions, "free subscriptions");
    assertEquals(
        instances
            + messages
            + subscriptions
            + keyPages
            + state.directory().pageCount()
            + lockCopies
            + state.claims().count()
            + state.variables().values().count()
            + state.receipts().count()
            + state.processes().residentCount()
            + state.processes().files().count()
            + state.resources().residentCount(),
        state.aggregates().sortedKeys().length,
        "aggregates of nothing");
  }

  private void checkBelongings(ElementInstance instance) {
    long key = instance.key();
    if (instance.scopeKey() == 0) instances++;
    if (instance.catchUp() != null
        && state.backlog().isEmpty()
        && state.elements().queued().isEmpty()) checkCatchUp(instance);
    VariableScope variables = state.variables().get(key);
    if (variables != null) variableScopes++;
    for (int i = 0; variables != null && i < variables.size(); i++) {
      ValueUse use = ValueUse.of(variables, i);
      if (use != null) valueReferences.merge(use.valueKey(), 1, Integer::sum);
    }
    if (state.awaitedResults().get(key) != null) awaitedResults++;
    if (state.startLocks().heldBy(key) != null) startLocks++;
    for (int i = 0; i < instance.partCount(); i++) {
      PartKind kind = instance.partKind(i);
      Part part = state.elements().parts(kind).get(instance.partKey(i));
      assertNotNull(part, () -> kind + " of " + instance.element().id());
      assertEquals(instance.place(), part.place(), () -> "place of " + kind);
      parts.merge(kind, 1, Integer::sum);
      if (isQueued(part))
        assertTrue(isDelayed(instance), () -> kind + " waits for an instance without a delay");
      else if (part instanceof ProcessSubscription waiting && waiting.held() != null)
        assertNotNull(
            state.elements().get(instance.processInstanceKey()).catchUp(),
            "a message is held without a catch-up");
      switch (part) {
        case Job job -> check(job);
        case Timer timer when isSuspended(instance) || timer.isQueued() -> {}
        case Timer timer
            when timer.repeats()
                && state.elements().get(instance.processInstanceKey()).isAtElementLimit() -> {}
        case Timer timer -> due.add(due(timer.start().dueAtMs(), Kind.TIMER, timer.key()));
        default -> {}
      }
    }
  }

  private static boolean isQueued(Part part) {
    return switch (part) {
      case Job job -> job.isWithheld();
      case Timer timer -> timer.isQueued();
      case ProcessSubscription waiting -> waiting.held() != null && waiting.held().isQueued();
      default -> false;
    };
  }

  private boolean isDelayed(ElementInstance instance) {
    ElementInstance root = instance;
    while (root.aroundKey() != 0) root = state.elements().get(root.aroundKey());
    return root.delay() != null;
  }

  private void checkCatchUp(ElementInstance root) {
    if (root.catchUp().pendingReports() > 0 || root.isStopped()) return;
    ElementInstance caller = state.elements().get(root.callerKey());
    assertTrue(
        caller != null && state.elements().get(caller.processInstanceKey()).catchUp() != null,
        "a catch-up that waits for nothing");
  }

  private boolean isSuspended(ElementInstance instance) {
    boolean is = state.elements().get(instance.processInstanceKey()).isSuspended();
    assertEquals(is, state.elements().suspended().has(instance.processInstanceKey()), "suspended");
    return is;
  }

  private void check(Job job) {
    if (job.incidentKey() != 0) {
      var incident = state.incidents().get(job.incidentKey());
      assertEquals(job.key(), incident.created().jobKey());
    }
    if (job.dueAtMs() != 0) due.add(due(job.dueAtMs(), Kind.JOB, job.key()));
    if (job.state() == JobState.ACTIVATABLE
        && !job.isWithheld()
        && !state.elements().isHeldByCatchUp(job)
        && !isSuspended(state.elements().get(job.elementInstanceKey()))) {
      activatable.computeIfAbsent(job.queue(), _ -> new TreeSet<>(HAND_OUT)).add(job);
    }
  }

  private Due due(long atMs, Kind kind, long key) {
    return new Due(state.due().seenToAtMs(atMs, kind, key), kind, key);
  }

  private void checkIndexes() {
    List<Due> found = state.due().dueAt(Long.MAX_VALUE, Integer.MAX_VALUE);
    assertEquals(due.size(), found.size(), "due index");
    assertEquals(due, new HashSet<>(found), "due index");
    assertEquals(activatable.keySet(), new TreeSet<>(state.jobs().activatableQueues()));
    activatable.forEach(
        (queue, jobs) ->
            assertEquals(jobs.stream().map(Job::key).toList(), inOrder(queue, null), queue));
    activatable.forEach(
        (queue, jobs) -> {
          List<String> ids =
              jobs.stream().map(job -> job.origin().processId()).distinct().sorted().toList();
          assertEquals(ids, state.jobs().processesWithActivatable(List.of(queue)), queue);
          for (String id : ids)
            assertEquals(
                jobs.stream()
                    .filter(job -> job.origin().processId().equals(id))
                    .map(Job::key)
                    .toList(),
                inOrder(queue, OnlyProcesses.of(List.of(id))),
                queue + " of " + id);
        });
  }

  private List<Long> inOrder(String queue, OnlyProcesses only) {
    var keys = new ArrayList<Long>();
    List<String> queues = List.of(queue);
    Job job = state.jobs().nextActivatable(queues, only, Integer.MAX_VALUE, 0);
    for (;
        job != null;
        job = state.jobs().nextActivatable(queues, only, job.priority(), job.position()))
      keys.add(job.key());
    return keys;
  }
}
