package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.instance.Creations;
import io.skep.domain.engine.process.instance.InstanceEvent.InstanceCreated;
import io.skep.domain.engine.process.instance.Suspensions;
import io.skep.domain.engine.process.message.MessageEvent.StartMigrated;
import io.skep.domain.engine.process.message.StartLockTable.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Installs one imported root instance by appending events that could have produced it, and
/// validates it along the way. The caller rolls the turn back if there is an error.
final class Installation {
  /// The limit for element instances, variables, jobs and other keys. Lower on a small heap.
  static final int MAX_KEYS = 100_000;

  /// The budget for all expressions that derive omitted values: about a second.
  private static final long MAX_EXPRESSION_STEPS = 10_000_000;

  final Turn turn;
  final Findings findings;

  /// Whether the input is complete, so that the import derives nothing that is not listed.
  final boolean isExact;

  /// When the source was read, epoch milliseconds.
  final long readAtMs;

  final PendingSteps steps;
  final ElementImport elements;

  private final Given root;
  private final ImportId id;
  private final ImportOptions options;
  private final long keyBefore;
  private final Map<Long, Lookups> lookups = new HashMap<>();
  private final List<Imported> processes = new ArrayList<>();
  private boolean isBusinessIdUnique;

  Installation(Given root, ImportId id, ImportOptions options, Findings findings, Turn turn) {
    this.root = root;
    this.id = id;
    this.options = options;
    this.findings = findings;
    this.turn = turn;
    keyBefore = turn.lastKey();
    isExact = root.get("exact").flag();
    readAtMs = root.get("readAt").pastTime(turn.nowMs());
    steps = new PendingSteps(root, findings, turn);
    elements = new ElementImport(this);
  }

  /// Installs and checks the instance.
  ///
  /// @param isUnique whether the home of the business id counts the instance
  /// @return whether there is no fault
  boolean run(boolean isUnique) {
    isBusinessIdUnique = isUnique;
    TraceContext before = turn.continueTrace(traceParent());
    Imported top = process(root, null);
    turn.continueTrace(before);
    if (top == null) return false;
    lockStart(top);
    // Reading the steps of invalid elements would only repeat their errors.
    if (findings.hasFaults()) {
      root.get("steps").skip();
      for (Imported process : processes) process.given.get("stoppedSteps").skip();
    } else {
      steps.read(processes);
    }
    processes.forEach(this::suspend);
    root.refuseRest();
    if (!findings.hasFaults()) new Viability(this).check(top);
    // Conditions that were true at the source have already had their effect there.
    turn.conditions().clear();
    if (findings.hasFaults()) return false;
    steps.release(top.key());
    return true;
  }

  /// The instance's span at its source, `null` if it names none.
  private @Nullable TraceContext traceParent() {
    Given parent = root.get(TraceContext.PARENT_HEADER);
    TraceContext trace =
        TraceContext.parse(parent.text(""), root.get(TraceContext.STATE_HEADER).text(""));
    if (trace == null && !parent.text("").isEmpty())
      parent.expected("a traceparent of W3C Trace Context");
    return trace;
  }

  long rootKey() {
    return processes.getFirst().key();
  }

  /// Whether the limits allow this many more keys. If not, records an error.
  boolean hasRoom(int keys) {
    int most = turn.limits().scaled(MAX_KEYS);
    if (turn.lastKey() - keyBefore + keys > most)
      root.fault(
          "Expected at most %d elements, variables, jobs, tokens and events, but there are more",
          most);
    else if (turn.expressionSteps() > MAX_EXPRESSION_STEPS)
      root.fault(
          "Expected at most %d expression steps to derive the omitted values, but it takes more",
          MAX_EXPRESSION_STEPS);
    else return true;
    return false;
  }

  /// Installs a process instance with all its descendants.
  ///
  /// @param caller the call activity, `null` for the root
  /// @return `null` if its process is not deployed
  @Nullable Imported process(Given given, @Nullable Imported caller) {
    Given name = given.get("process");
    ProcessDefinition process = Lookups.process(name, id.tenantId(), turn);
    if (process == null) {
      given.skip();
      return null;
    }
    if (!name.has("key") && !name.has("version"))
      name.get("version").workedOut(process.version() + ", the latest matching version");
    long key = turn.nextKey();
    var place = new Place(key, key, 0, process, process.model().root());
    Stage stage = elements.stageOf(given, place.element());
    Lookups names = lookups.computeIfAbsent(process.key(), _ -> new Lookups(process.model()));
    var imported = new Imported(given, place, stage, names, this);
    processes.add(imported);
    InstanceDetails details = details(given, process, caller == null && isBusinessIdUnique);
    if (caller == null)
      turn.append(
          new InstanceCreated(
              turn.nextKey(), key, process, given.get("variables").object(), details));
    elements.begin(imported);
    if (caller != null) {
      int depth = turn.state().elements().get(caller.place.processInstanceKey()).callDepth() + 1;
      turn.append(new ElementEvent.ProcessCalled(caller.key(), key, depth));
    }
    Elements.give(key, details.equals(InstanceDetails.NONE) ? InstanceDetails.NONE : details, turn);
    String starter = given.get("startedBy").id();
    if (!starter.isEmpty()) turn.append(new ElementEvent.StarterNamed(key, starter));
    turn.append(new ElementEvent.SourceNamed(key, id.source(), given.get("id").id()));
    elements.fill(imported, null);
    NoteTransfer.install(imported, this);
    checkSize(imported);
    return imported;
  }

  private static InstanceDetails details(
      Given given, ProcessDefinition process, boolean isCounted) {
    List<String> tags = given.get("tags").texts();
    String businessId = given.get("businessId").text("");
    List<String> lastIds = given.get("terminateAfter").texts();
    check(given.get("tags"), new InstanceDetails(tags, "", List.of()), process);
    check(given.get("businessId"), new InstanceDetails(List.of(), businessId, List.of()), process);
    check(given.get("terminateAfter"), new InstanceDetails(List.of(), "", lastIds), process);
    return new InstanceDetails(tags, businessId, lastIds, 0, isCounted);
  }

  private static void check(Given place, InstanceDetails details, ProcessDefinition process) {
    String problem = Creations.problemOf(details, process);
    if (problem != null) place.fault("Expected an instance that can be created, but %s", problem);
  }

  private void checkSize(Imported process) {
    long most = turn.limits().instanceBytes();
    if (process.self().owner().mostVariableBytes() <= most) return;
    long bytes = turn.state().variables().measure(process.key());
    if (bytes > most)
      process.given.fault(
          "Expected at most %d bytes of variables, but there are %d: give the brokers more SKEP_MEMORY",
          most, bytes);
  }

  private void lockStart(Imported top) {
    Given key = root.get("startCorrelationKey");
    if (key.text("").isEmpty()) return;
    var subject = new Subject(id.tenantId(), top.model().bpmnProcessId(), key.text(""));
    if (turn.state().startLocks().isHeld(subject))
      key.fault(
          "Expected one running instance of '%s' that a message with this key has started, but one already exists in this cluster",
          subject.bpmnProcessId());
    else turn.append(new StartMigrated(top.key(), subject));
  }

  private void suspend(Imported process) {
    boolean isWritten = process.given.get("suspended").flag();
    boolean isWanted =
        switch (options.suspension()) {
          case AS_WRITTEN -> isWritten;
          case ALL -> true;
          case NONE -> false;
        };
    // A suspension must not hold up a terminating instance.
    if (isWanted && process.self().state() != ElementState.TERMINATING)
      Suspensions.suspend(process.self(), turn);
  }
}
