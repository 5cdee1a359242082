package io.skep.mover.camunda8.records;

import static io.skep.mover.camunda8.records.RecordType.INCIDENT;
import static io.skep.mover.camunda8.records.RecordType.JOB;
import static io.skep.mover.camunda8.records.RecordType.MESSAGE_START_EVENT_SUBSCRIPTION;
import static io.skep.mover.camunda8.records.RecordType.PROCESS_INSTANCE;
import static io.skep.mover.camunda8.records.RecordType.PROCESS_INSTANCE_MIGRATION;
import static io.skep.mover.camunda8.records.RecordType.PROCESS_MESSAGE_SUBSCRIPTION;
import static io.skep.mover.camunda8.records.RecordType.SIGNAL_SUBSCRIPTION;
import static io.skep.mover.camunda8.records.RecordType.TIMER;
import static io.skep.mover.camunda8.records.RecordType.USER_TASK;
import static io.skep.mover.camunda8.records.RecordType.VARIABLE;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.skep.api.ClientException;
import io.skep.mover.camunda8.draft.Draft;
import io.skep.mover.camunda8.draft.Job;
import io.skep.mover.camunda8.draft.Visit;
import io.skep.mover.camunda8.draft.Visit.Incident;
import io.skep.mover.camunda8.draft.Visit.State;
import io.skep.mover.model.Node;
import io.skep.mover.source.Notes;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Finds the value types whose absence changes one instance. Where its other records prove that
/// records are missing, the instance is refused. Where they may be missing, that is noted as lost.
final class TypeCheck {
  private final ExportedTypes types;
  private final Notes notes;

  /// Keys of the elements that have a record of their own job or user task, not only of a listener.
  private final Set<Long> haveWork = new HashSet<>();

  /// Keys of the elements that have had the job of a task listener, which proves a user task.
  private final Set<Long> haveTaskListener = new HashSet<>();

  /// Keys of the elements whose job has failed for good or thrown an error, with no incident since.
  private final Set<Long> expectIncident = new HashSet<>();

  /// The first proof for each type, as a clause.
  private final Map<RecordType, String> proofs = new EnumMap<>(RecordType.class);

  private final Set<RecordType> doubted = EnumSet.noneOf(RecordType.class);
  private boolean wasMigrated;

  TypeCheck(ExportedTypes types, Notes notes) {
    this.types = types;
    this.notes = notes;
  }

  /// Takes each event of the instance, in order.
  void see(Event event) {
    long element = event.number("elementInstanceKey");
    if (event.type().equals("USER_TASK")) haveWork.add(element);
    if (event.is("JOB", "CREATED")) {
      String kind = event.text("jobKind");
      if (kind.equals("TASK_LISTENER")) haveTaskListener.add(element);
      else if (!kind.equals("EXECUTION_LISTENER")) haveWork.add(element);
    }
    if (event.is("JOB", "ERROR_THROWN")
        || (event.is("JOB", "FAILED") && event.number("retries") <= 0)) expectIncident.add(element);
    if (event.is("INCIDENT", "CREATED")) expectIncident.remove(element);
    wasMigrated |= event.is("PROCESS_INSTANCE", "ELEMENT_MIGRATED");
    if (!event.endsElement()) return;
    haveWork.remove(event.key());
    haveTaskListener.remove(event.key());
    expectIncident.remove(event.key());
  }

  /// Checks the state that all events add up to.
  ///
  /// @param allowsGaps whether the instance moves although records are missing for certain
  /// @throws ClientException if records are missing for certain, and that is not allowed
  void check(Draft draft, boolean allowsGaps) {
    for (Visit visit : draft.visits()) {
      Node node = draft.model.find(visit.elementId);
      if (node == null) continue;
      if (!visit.isBody()) checkWork(visit, node);
      checkIncidents(visit);
      checkVariables(visit, node);
      if (visit.state == State.ACTIVE) checkWaits(node);
    }
    checkProcess(draft);
    if (proofs.isEmpty()) return;
    if (!allowsGaps)
      throw new ClientException(
          "Expected all types of records of the instance, but: %s. %s. From 8.8 on, --from camunda8 needs no records. --allow-gaps moves the instance without them"
              .formatted(
                  String.join("; ", proofs.values()), ExportedTypes.remedy(proofs.keySet())));
    proofs.values().forEach(proof -> notes.lost("", proof));
  }

  /// The types that were noted as possibly missing, or whose absence was allowed.
  Set<RecordType> reported() {
    Set<RecordType> all = EnumSet.noneOf(RecordType.class);
    all.addAll(doubted);
    all.addAll(proofs.keySet());
    return all;
  }

  private void checkWork(Visit visit, Node node) {
    boolean isNative = node.tag().child("extensionElements", "userTask") != null;
    boolean hasJob =
        !isNative
            && (node.tag().child("extensionElements", "taskDefinition") != null
                || node.kind().equals("serviceTask")
                || node.kind().equals("userTask"))
            && !visit.type.equals(Visit.AD_HOC_ACTIVATION);
    boolean isHeldBeforeWork = visit.incidents.values().stream().anyMatch(e -> e.jobKey() <= 0);
    boolean hasBegunWork =
        (visit.state == State.ACTIVE && !isHeldBeforeWork) || haveTaskListener.contains(visit.key);
    if (hasBegunWork && !haveWork.contains(visit.key)) {
      if (isNative)
        prove(USER_TASK, visit, "its assignee, candidates and dates would come from the model");
      if (hasJob) prove(JOB, visit, "its job would lose its retries, backoff and priority");
    }
    if (visit.job != null) doubt(JOB, node, "the job may have failed or changed since");
    if (visit.task != null) doubt(USER_TASK, node, "the task may have changed since");
    if (visit.task != null && visit.task.change() != null && visit.job == null && types.lacks(JOB))
      prove(JOB, visit, "the job of its task listener is not known");
  }

  private void checkIncidents(Visit visit) {
    if (expectIncident.contains(visit.key)
        && visit.state == State.ACTIVE
        && types.mayLack(INCIDENT))
      prove(INCIDENT, visit, "its job has failed or thrown an error, and would have no incident");
    if (visit.job != null || !types.mayLack(JOB)) return;
    for (Incident incident : visit.incidents.values()) {
      if (incident.jobKey() <= 0) continue;
      prove(JOB, visit, "the job of its incident is not known");
      // The incident is kept, on a job that comes from the model.
      var unknown = MissingNode.getInstance();
      if (visit.state == State.ACTIVE && visit.task == null)
        visit.job = new Job(incident.jobKey(), Job.WORK, "", 0, unknown, unknown, 0);
    }
  }

  private void checkVariables(Visit visit, Node node) {
    if (!types.lacks(VARIABLE) || visit.state != State.ACTIVE || visit.isBody()) return;
    if ((visit.scope != null && visit.scope.isBody())
        || node.tag().child("extensionElements", "ioMapping", "input") != null)
      prove(VARIABLE, visit, "it would lose its local variables");
  }

  private void checkWaits(Node node) {
    var events = new ArrayList<>(node.boundaryEvents());
    events.addAll(node.eventSubProcessStarts());
    if (node.kind().equals("intermediateCatchEvent") || node.kind().equals("receiveTask"))
      events.add(node);
    Node scope = node.parent();
    if (node.kind().equals("eventBasedGateway") && scope != null)
      for (Node next : scope.children())
        if (next.incoming().stream().anyMatch(node.outgoing()::contains)) events.add(next);
    for (Node event : events) {
      switch (event.kind().equals("receiveTask") ? "message" : event.eventKind()) {
        case "timer" -> doubt(TIMER, event, "its due date and repetitions may differ here");
        case "message" ->
            doubt(
                PROCESS_MESSAGE_SUBSCRIPTION,
                event,
                "its message name and correlation key may differ here");
        case "signal" -> doubt(SIGNAL_SUBSCRIPTION, event, "its signal name may differ here");
        default -> {}
      }
    }
  }

  private void checkProcess(Draft draft) {
    Visit root = draft.root;
    Node process = draft.model.node(root.elementId);
    if (root.state == State.ACTIVATING && !root.children().isEmpty())
      proofs.putIfAbsent(
          PROCESS_INSTANCE,
          "The PROCESS_INSTANCE records lack the intent ELEMENT_ACTIVATED, as in Optimize mode");
    if (types.lacks(VARIABLE) && types.hasSetVariables())
      prove(VARIABLE, root, "other records show that variables were set, and all would be lost");
    else doubt(VARIABLE, process, "variables that were set are not imported");
    if (wasMigrated)
      doubt(
          PROCESS_INSTANCE_MIGRATION,
          process,
          "tokens at joins and activities to compensate keep their ids from before the migration");
    if (draft.startCorrelationKey.isEmpty() && hasMessageStart(process.children()))
      doubt(
          MESSAGE_START_EVENT_SUBSCRIPTION,
          process,
          "if a message has started the instance, it does not hold back the next one with that correlation key");
  }

  private static boolean hasMessageStart(List<Node> nodes) {
    return nodes.stream()
        .anyMatch(node -> node.kind().equals("startEvent") && node.eventKind().equals("message"));
  }

  private void prove(RecordType type, Visit visit, String consequence) {
    proofs.putIfAbsent(
        type,
        "The %s records of '%s' are missing: %s".formatted(type, visit.elementId, consequence));
  }

  private void doubt(RecordType type, Node node, String consequence) {
    if (!types.mayLack(type)) return;
    doubted.add(type);
    notes.lost(node.id(), types.absence(type) + ": " + consequence);
  }
}
