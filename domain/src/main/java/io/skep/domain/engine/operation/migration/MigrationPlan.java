package io.skep.domain.engine.operation.migration;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.businessid.UniqueIds;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.compensation.Compensation;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.ReleaseBindings;
import io.skep.domain.engine.process.element.ElementCommand.ActivateElement;
import io.skep.domain.engine.process.element.ElementEvent.DetailsGiven;
import io.skep.domain.engine.process.element.ElementEvent.ElementMigrated;
import io.skep.domain.engine.process.element.ElementEvent.EndingMigrated;
import io.skep.domain.engine.process.element.ElementEvent.MovedEvent;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.container.MigratedContainers;
import io.skep.domain.engine.process.element.event.AwaitedEvent;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.CompensationThrowEvent;
import io.skep.domain.engine.process.element.event.Subscription;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.lifecycle.DeferredEvents;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.task.ConvertedUserTask;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentMigrated;
import io.skep.domain.engine.process.instance.Children;
import io.skep.domain.engine.process.job.Jobs;
import io.skep.domain.engine.process.message.MigratedMessages;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.usertask.TaskSummaries;
import io.skep.domain.engine.process.usertask.UserTasks;
import io.skep.domain.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// Plans and executes the migration of one process instance for [Migrations]. [#prepare] checks
/// every element instance without changing the state, so that [#run] can migrate all of them.
final class MigrationPlan {
  private final ElementInstance root;
  private final ProcessDefinition source;
  private final ProcessDefinition target;

  /// Target element IDs by source element ID.
  private final Map<String, String> targets;

  private final MigrationTargets counterparts;
  private final MappedEvents events;
  private final MappedTokens tokens;
  private final NextElements next;
  private final MigratedSteps steps;
  private final MigratedJobs jobs;
  private final Turn turn;
  private final List<Move> moves = new ArrayList<>();
  private @Nullable ProblemCode code;

  /// @param outermost the root of the call hierarchy, possibly `root` itself
  MigrationPlan(
      ElementInstance root,
      ElementInstance outermost,
      ProcessDefinition target,
      Map<String, String> targets,
      List<String> recreatedJobTypes,
      Turn turn) {
    this.root = root;
    this.source = root.definition();
    this.target = target;
    this.targets = targets;
    this.turn = turn;
    counterparts = new MigrationTargets(target.model(), targets);
    events = new MappedEvents(target.model(), targets);
    tokens = new MappedTokens(counterparts, turn);
    next = new NextElements(counterparts);
    steps = new MigratedSteps(root, outermost, counterparts, next, turn);
    jobs = new MigratedJobs(recreatedJobTypes, target, outermost, turn);
  }

  /// The migration of one element instance.
  ///
  /// @param before its place in the source
  /// @param after index of the event at which it continues once it or its children have ended, or
  ///   -1
  /// @param converted the user task that replaces its job, `null` if the job stays
  /// @param kept the subscriptions and compensations that stay, with their events
  /// @param keptBefore the events of these in the source
  /// @param closed the parts that end
  /// @param spent indexes of the events of `to` that can no longer occur
  private record Move(
      Place before,
      Element to,
      int after,
      @Nullable ConvertedUserTask converted,
      List<MovedEvent> kept,
      List<Element> keptBefore,
      List<Part> closed,
      Set<Integer> spent,
      List<Long> countedTokens) {

    void keep(long partKey, Element event, Element moved) {
      kept.add(new MovedEvent(partKey, moved.index()));
      keptBefore.add(event);
    }
  }

  /// Plans the migration of the process instance and all its descendants, without changing the
  /// state.
  ///
  /// @return why it cannot be migrated, `null` if it can
  @Nullable String prepare() {
    String problem = add(root, target.model().root());
    if (problem == null && !turn.replays(Replayed.UNMIGRATED_MESSAGES))
      problem = MigratedMessages.problemOf(root.key(), target.bpmnProcessId(), turn);
    if (problem != null || turn.replays(Replayed.MIGRATION_ONLY_AT_REST)) return problem;
    if (root.state() == ElementState.ACTIVATING
        && !root.isInterrupted()
        && target.model().root().startEvent() < 0)
      return "it has yet to begin with its none start event, and the target process has none.";
    var elements = new HashMap<Long, Element>();
    for (Move move : moves) elements.put(move.before().key(), move.to());
    steps.plan(elements);
    return next.problem();
  }

  /// The specific code of the problem that [#prepare] has returned, if it has one.
  @Nullable ProblemCode code() {
    return code;
  }

  private @Nullable String add(ElementInstance instance, Element to) {
    if ((instance.endedBy() >= 0 || instance.isInterrupted())
        && turn.replays(Replayed.MIGRATION_ONLY_AT_REST))
      return "element with id '%s' is about to end. Try again.".formatted(instance.element().id());

    var move =
        new Move(
            instance.place(),
            to,
            next.eventAfter(instance, to),
            converted(instance, to),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            events.spent(instance, to, turn),
            new ArrayList<>());
    String problem = events.problemOf(instance, to);
    if (problem == null) problem = mapEvents(instance, move);
    if (problem == null) problem = tokens.map(instance, to, move.countedTokens());
    if (problem == null) problem = problemOfListeners(instance, to);
    if (problem == null && move.converted() != null) problem = move.converted().problem();
    if (problem == null) problem = jobs.plan(instance, to);
    if (problem != null) return problem;
    moves.add(move);
    for (ElementInstance child : Children.of(instance, turn)) {
      Element childTo = targetOf(child, to);
      if (childTo == null) {
        code = ProblemCode.UNMAPPED_ELEMENT;
        return "no mapping instruction defined for active element with id '%s'. Elements cannot be migrated without a mapping."
            .formatted(child.element().id());
      }
      problem = problemOf(child, childTo, to);
      if (problem == null) problem = add(child, childTo);
      if (problem != null) return problem;
    }
    return null;
  }

  private @Nullable ConvertedUserTask converted(ElementInstance instance, Element to) {
    boolean hasJob = instance.isActive() && instance.part(PartKind.JOB) != 0;
    return hasJob && instance.element() instanceof UserJobTask && to instanceof NativeUserTask task
        ? new ConvertedUserTask(instance, task, target, turn)
        : null;
  }

  private @Nullable String problemOfListeners(ElementInstance instance, Element to) {
    if (turn.replays(Replayed.UNMATCHED_LISTENERS)) return null;
    String problem = MigratedListeners.problemOf(instance, to, turn);
    return problem != null ? problem : MigratedTaskListeners.problemOf(instance, to, turn);
  }

  /// @param around the target of the child's scope
  /// @return `null` if the child is not mapped
  private @Nullable Element targetOf(ElementInstance child, Element around) {
    int implicit = around.implicitTargetOf(child.element());
    if (implicit >= 0) return target.model().element(implicit);
    String id = targets.get(child.element().id());
    return id == null ? null : target.model().find(id);
  }

  private @Nullable String problemOf(ElementInstance child, Element to, Element around) {
    Element from = child.element();
    if (from.type() != to.type())
      return "active element with id '%s' and type '%s' is mapped to an element with id '%s' and different type '%s'. Elements must be mapped to elements of the same type."
          .formatted(from.id(), from.type(), to.id(), to.type());
    boolean becomesNative =
        from instanceof UserJobTask
            && to instanceof NativeUserTask
            && !turn.replays(Replayed.NO_USER_TASK_CONVERSION);
    if (from.getClass() != to.getClass() && !becomesNative)
      return "active element with id '%s' is mapped to an element with id '%s' that is implemented in another way. Elements must be mapped to elements with the same implementation."
          .formatted(from.id(), to.id());
    String problem = from.problemOfMigrationTo(to);
    if (problem != null) return problem;
    if (!turn.replays(Replayed.NO_CAMUNDA7_VARIABLES)
        && child.isUncounted()
        && (from.node().outputs() != null || to.node().outputs() != null)
        && (child.definition().model().camunda7() == null) != (target.model().camunda7() == null))
      return "active element with id '%s' is running its end listeners, and only one of the processes applies output mappings after them ('%s'). Migrate when the element has completed."
          .formatted(from.id(), Camunda7Rules.PROPERTY);
    if (around instanceof CompensationThrowEvent && !turn.replays(Replayed.MIGRATION_ONLY_AT_REST))
      return problemOfHandler(from, to);
    if (to.node().scope() != around.index())
      return "the flow scope of active element with id '%s' is changed. The flow scope of the active element is expected to be '%s' but was '%s'. The flow scope of an element cannot be changed during migration yet."
          .formatted(from.id(), around.id(), target.model().element(to.node().scope()).id());
    return null;
  }

  /// A compensation handler runs inside the throw event, wherever the model places the handler.
  private @Nullable String problemOfHandler(Element from, Element to) {
    boolean undoes =
        from instanceof BoundaryEvent
            ? isCompensation(to)
            : counterparts.target().isCompensationHandler(to.index());
    if (undoes) return null;
    return "active element with id '%s' compensates an activity, and is mapped to an element with id '%s' that does not. Compensation handlers must be mapped to compensation handlers."
        .formatted(from.id(), to.id());
  }

  private static boolean isCompensation(Element event) {
    return event instanceof BoundaryEvent boundary
        && boundary.event() instanceof CompensationDefinition;
  }

  private @Nullable String mapEvents(ElementInstance instance, Move move) {
    for (int i = 0; i < instance.partCount(); i++) {
      Part part = turn.state().elements().parts(instance.partKind(i)).get(instance.partKey(i));
      String problem =
          switch (part) {
            case Compensation completed -> mapCompensation(move, completed);
            case Subscription<?> awaited -> mapSubscription(move, awaited);
            default -> null;
          };
      if (problem != null) return problem;
    }
    return subscribedTwice(move);
  }

  private @Nullable String mapSubscription(Move move, Subscription<?> awaited) {
    Element event = source.model().element(awaited.event());
    boolean isOwn = event.index() == move.before().element().index();
    String to = isOwn ? move.to().id() : targets.get(event.id());
    if (to == null) {
      move.closed().add(awaited);
      return null;
    }
    Element moved = isOwn ? move.to() : target.model().find(to);
    if (eventsOf(move.to()).stream().noneMatch(each -> each.index() == moved.index()))
      return "catch event with id '%s' is mapped to '%s', which does not belong to element '%s'. Catch events must stay with their element."
          .formatted(event.id(), to, move.to().id());
    move.keep(awaited.key(), event, moved);
    return null;
  }

  /// Maps the compensation subscription of a completed activity. It needs no mapping instruction if
  /// its event has the same ID in the target, or was removed.
  private @Nullable String mapCompensation(Move move, Compensation completed) {
    String holder = move.before().element().id();

    Element event = source.model().element(completed.event());
    Element moved = counterparts.element(event.id());
    if (moved != null && isCompensation(moved)) move.keep(completed.key(), event, moved);
    else if (!turn.replays(Replayed.REQUIRED_COMPENSATION) && !targets.containsKey(event.id()))
      move.closed().add(completed);
    else
      return "element with id '%s' holds a completed activity that compensation event '%s' can undo, and there is no compensation event '%s' in the target process."
          .formatted(holder, event.id(), counterparts.idOf(event.id()));
    return null;
  }

  private List<AwaitedEvent> eventsOf(Element element) {
    return Subscriptions.awaitedEvents(element, target.model());
  }

  /// Rejects closing and opening subscriptions to the same message, because the partition of the
  /// correlation key could confuse the two.
  private @Nullable String subscribedTwice(Move move) {
    for (AwaitedEvent awaited : added(move)) {
      String name = Subscriptions.staticMessageName(awaited);
      for (Part closed : move.closed()) {
        if (!(closed instanceof ProcessSubscription message)
            || !message.start().messageName().equals(name)) continue;
        String event = source.model().element(message.event()).id();
        return "active element with id '%s' attempts to subscribe to a message it is already subscribed to with name '%s'. Migrating active elements that subscribe to a message they are already subscribed to is not possible yet. Please provide a mapping instruction to message catch event with id '%s' to migrate the respective message subscription."
            .formatted(move.before().element().id(), name, event);
      }
    }
    return null;
  }

  /// Returns the events that need a new subscription after the migration.
  private List<AwaitedEvent> added(Move move) {
    Set<Integer> known = new HashSet<>(move.spent());
    for (MovedEvent event : move.kept()) known.add(event.event());
    if (steps.takesOver(move.before().key())) known.addAll(events.handlersOf(move.to()));
    return eventsOf(move.to()).stream().filter(each -> !known.contains(each.index())).toList();
  }

  /// Executes the prepared migration.
  void run() {
    if (root.details().isCounted())
      UniqueIds.migrate(root.details().businessId(), root.definition(), target, turn);
    if (!turn.replays(Replayed.MIGRATION_ONLY_AT_REST)) steps.run();
    for (Move move : moves) run(move);
    jobs.run();
    if (!turn.replays(Replayed.UNADAPTED_CONTAINERS)) {
      for (Move move : moves)
        MigratedContainers.adapt(move.before().key(), move.before().element(), turn);
      renameLastElements();
    }
    if (!turn.replays(Replayed.UNMIGRATED_MESSAGES))
      MigratedMessages.moveStartLock(root.key(), target.bpmnProcessId(), turn);
    moves.forEach(this::lookAtJoins);
  }

  private void renameLastElements() {
    InstanceDetails before = root.details();
    List<String> last = before.lastElementIds().stream().map(counterparts::idOf).toList();
    if (last.equals(before.lastElementIds())) return;
    var renamed = before.endingAfter(last);
    turn.append(new DetailsGiven(root.key(), renamed));
  }

  /// Rechecks the joins, because a branch that a join waited for may be gone from the model. The
  /// check has no effect on a join that still has to wait.
  private void lookAtJoins(Move move) {
    List<Long> waiting = move.countedTokens();
    for (int i = 0; i < waiting.size(); i += 2) {
      Flow flow = target.model().flows().get(waiting.get(i).intValue());
      var check = new ActivateElement(move.before().key(), flow.target(), flow.index());
      // A token that has not arrived yet triggers its own check.
      long arrived = waiting.get(i + 1) - (steps.has(check) ? 1 : 0);
      for (long left = arrived; left > 0; left--) turn.then(check);
    }
  }

  private void run(Move move) {
    Place before = move.before();
    long key = before.key();
    for (Part closed : move.closed()) instance(key).end(closed.key(), turn);
    if (move.converted() != null) Jobs.cancel(move.converted().jobKey(), turn);
    var place = new Place(key, before.processInstanceKey(), before.scopeKey(), target, move.to());
    List<Long> jobKeys = LongStream.of(instance(key).parts(PartKind.JOB)).boxed().toList();
    long taskKey = instance(key).part(PartKind.USER_TASK);
    turn.append(
        new ElementMigrated(place, before, move.kept(), move.countedTokens(), jobKeys, taskKey));
    ReleaseBindings.forget(instance(key), turn);
    if (move.after() >= 0) turn.append(new EndingMigrated(key, move.after()));

    MigratedListeners.move(instance(key), before.element(), turn);
    if (!turn.replays(Replayed.UNMATCHED_LISTENERS))
      MigratedTaskListeners.move(instance(key), before.element(), turn);
    for (long incident : instance(key).parts(PartKind.INCIDENT)) {
      IncidentCreated of = turn.state().incidents().get(incident).created();
      turn.append(new IncidentMigrated(incident, of.type(), of.message(), key, of.jobKey(), place));
    }
    if (move.converted() != null) UserTasks.create(instance(key), move.converted().details(), turn);
    TaskSummaries.updateIfOpen(instance(key), turn);
    subscribe(move);
  }

  private void subscribe(Move move) {
    long key = move.before().key();
    // An activating element subscribes once it is active, and an ending element no longer waits.
    boolean waits = instance(key).isActive() && instance(key).endedBy() < 0;
    if (waits) MappedEvents.prolong(key, move.kept(), turn);
    if (!turn.replays(Replayed.UNMIGRATED_MESSAGES)
        && !source.bpmnProcessId().equals(target.bpmnProcessId())) {
      for (MovedEvent kept : move.kept())
        if (turn.state().processSubscriptions().get(kept.subscriptionKey()) != null)
          MigratedMessages.moveSubscription(kept.subscriptionKey(), turn);
    }
    if (!waits) {
      DeferredEvents.drop(instance(key), turn);
      return;
    }
    if (!turn.replays(Replayed.MIGRATION_ONLY_AT_REST))
      MappedEvents.checkChangedConditions(move.kept(), move.keptBefore(), turn);
    DeferredEvents.open(instance(key), added(move), turn);
  }

  private ElementInstance instance(long key) {
    return turn.state().elements().get(key);
  }
}
