package io.skep.domain.engine.instance;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.deployment.ProcessDefinition;
import io.skep.domain.engine.element.Element;
import io.skep.domain.engine.element.ElementCommand.ActivateElement;
import io.skep.domain.engine.element.ElementEvent.ElementMigrated;
import io.skep.domain.engine.element.ElementEvent.MovedEvent;
import io.skep.domain.engine.element.ElementInstance;
import io.skep.domain.engine.element.Flow;
import io.skep.domain.engine.element.MigratedListeners;
import io.skep.domain.engine.element.PartKind;
import io.skep.domain.engine.element.Place;
import io.skep.domain.engine.element.ProcessModel;
import io.skep.domain.engine.element.container.AdHocActivation;
import io.skep.domain.engine.element.container.AdHocSubProcess;
import io.skep.domain.engine.element.container.MultiInstance;
import io.skep.domain.engine.element.event.AwaitedEvent;
import io.skep.domain.engine.element.event.BoundaryEvent;
import io.skep.domain.engine.element.event.CompensationDefinition;
import io.skep.domain.engine.element.event.Subscription;
import io.skep.domain.engine.element.event.Subscriptions;
import io.skep.domain.engine.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.incident.IncidentEvent.IncidentMigrated;
import io.skep.domain.engine.message.ProcessSubscription;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

/// What becomes of each element instance of a process instance that goes on by another definition.
final class MigrationPlan {
  private final ProcessDefinition target;

  /// Ids of target elements by those of their sources.
  private final Map<String, String> targets;

  private final MappedEvents events;
  private final Turn turn;
  private final List<Move> moves = new ArrayList<>();

  MigrationPlan(ProcessDefinition target, Map<String, String> targets, Turn turn) {
    this.target = target;
    this.targets = targets;
    this.events = new MappedEvents(target.model(), targets);
    this.turn = turn;
  }

  /// @param kept subscriptions that stay, with their events
  /// @param closed places of parts that are no longer waited for
  /// @param spent indexes of the events of `to` that cannot occur any more
  private record Move(
      ElementInstance instance,
      Element to,
      List<MovedEvent> kept,
      List<Subscription<?>> closed,
      Set<Integer> spent,
      List<Long> countedTokens) {}

  /// Plans for an instance and all that lives in it.
  ///
  /// @return why it cannot be migrated, `null` if it can
  String add(ElementInstance instance) {
    return add(instance, target.model().root());
  }

  private String add(ElementInstance instance, Element to) {
    if (instance.endedBy() >= 0 || instance.isInterrupted())
      return "element with id '%s' is about to end. Try again.".formatted(instance.element().id());
    Set<Integer> spent =
        turn.has(Feature.MIGRATED_EVENTS) ? events.spent(instance, to, turn) : Set.of();
    var move =
        new Move(instance, to, new ArrayList<>(), new ArrayList<>(), spent, new ArrayList<>());
    String problem = turn.has(Feature.MIGRATED_EVENTS) ? events.problemOf(instance, to) : null;
    if (problem == null) problem = mapEvents(move);
    if (problem == null) problem = mapTokens(move);
    if (problem != null) return problem;
    moves.add(move);
    for (ElementInstance child : Children.of(instance, turn)) {
      Element childTo = targetOf(child, to);
      problem = problemOf(child, childTo, to);
      if (problem == null) problem = add(child, childTo);
      if (problem != null) return problem;
    }
    return null;
  }

  /// @param around what takes the place of its scope
  /// @return `null` if nothing is to take its place
  private Element targetOf(ElementInstance child, Element around) {
    if (around instanceof MultiInstance loop) return target.model().element(loop.inner());
    if (around instanceof AdHocSubProcess adHoc && child.element() instanceof AdHocActivation)
      return target.model().element(adHoc.inner());
    String id = targets.get(child.element().id());
    return id == null ? null : Modifications.find(target.model(), id);
  }

  private String problemOf(ElementInstance child, Element to, Element around) {
    Element from = child.element();
    if (to == null)
      return "no mapping instruction defined for active element with id '%s'. Elements cannot be migrated without a mapping."
          .formatted(from.id());
    if (from.type() != to.type())
      return "active element with id '%s' and type '%s' is mapped to an element with id '%s' and different type '%s'. Elements must be mapped to elements of the same type."
          .formatted(from.id(), from.type(), to.id(), to.type());
    if (from.getClass() != to.getClass())
      return "active element with id '%s' is mapped to an element with id '%s' that is implemented in another way. Elements must be mapped to elements with the same implementation."
          .formatted(from.id(), to.id());
    if (from instanceof MultiInstance loop
        && loop.sequential() != ((MultiInstance) to).sequential())
      return "active element with id '%s' runs its activities %s, and the element with id '%s' does not. That cannot be changed."
          .formatted(from.id(), loop.sequential() ? "one after the other" : "at once", to.id());
    if (to.node().scope() != around.index())
      return "the flow scope of active element with id '%s' is changed. The flow scope of the active element is expected to be '%s' but was '%s'. The flow scope of an element cannot be changed during migration yet."
          .formatted(from.id(), around.id(), target.model().element(to.node().scope()).id());
    return null;
  }

  private String mapEvents(Move move) {
    ProcessModel source = move.instance().definition().model();
    for (int i = 0; i < move.instance().partCount(); i++) {
      PartKind kind = move.instance().partKind(i);
      if (kind == PartKind.COMPENSATION) {
        String problem = mapCompensation(move, move.instance().partKey(i));
        if (problem != null) return problem;
        continue;
      }
      if (!(turn.state().elements().parts(kind).get(move.instance().partKey(i))
          instanceof Subscription<?> awaited)) continue;
      Element event = source.element(awaited.event());
      boolean isOwn = event == move.instance().element();
      String to = isOwn ? move.to().id() : targets.get(event.id());
      if (to == null) {
        move.closed().add(awaited);
        continue;
      }
      Element moved = isOwn ? move.to() : Modifications.find(target.model(), to);
      if (eventsOf(move.to()).stream().noneMatch(each -> each.index() == moved.index()))
        return "catch event with id '%s' is mapped to '%s', which does not belong to element '%s'. Catch events must stay with their element."
            .formatted(event.id(), to, move.to().id());
      move.kept().add(new MovedEvent(awaited.key(), moved.index()));
    }
    return subscribedTwice(move);
  }

  /// An activity was completed that can be undone. Nobody has to say what becomes of its event if
  /// that has the same id.
  private String mapCompensation(Move move, long key) {
    if (!turn.has(Feature.MIGRATED_COMPENSATION))
      return "element with id '%s' holds completed activities that can be undone, which cannot be migrated yet."
          .formatted(move.instance().element().id());
    Element event =
        move.instance().definition().model().element(turn.state().compensations().get(key).event());
    String to = targets.getOrDefault(event.id(), event.id());
    if (!(Modifications.find(target.model(), to) instanceof BoundaryEvent moved)
        || !(moved.event() instanceof CompensationDefinition))
      return "element with id '%s' holds a completed activity that compensation event '%s' can undo, and there is no compensation event '%s' in the target process."
          .formatted(move.instance().element().id(), event.id(), to);
    move.kept().add(new MovedEvent(key, moved.index()));
    return null;
  }

  private List<AwaitedEvent> eventsOf(Element element) {
    return Subscriptions.awaitedEvents(element, target.model());
  }

  /// The partition of the correlation key could mistake one waiting for the other.
  private String subscribedTwice(Move move) {
    for (AwaitedEvent awaited : added(move)) {
      String name = Subscriptions.staticMessageName(awaited);
      for (Subscription<?> closed : move.closed()) {
        if (!(closed instanceof ProcessSubscription message)
            || !message.start().messageName().equals(name)) continue;
        String event = move.instance().definition().model().element(closed.event()).id();
        return "active element with id '%s' attempts to subscribe to a message it is already subscribed to with name '%s'. Migrating active elements that subscribe to a message they are already subscribed to is not possible yet. Please provide a mapping instruction to message catch event with id '%s' to migrate the respective message subscription."
            .formatted(move.instance().element().id(), name, event);
      }
    }
    return null;
  }

  /// What is waited for from then on that was not before.
  private List<AwaitedEvent> added(Move move) {
    Set<Integer> known = new HashSet<>(move.spent());
    for (MovedEvent event : move.kept()) known.add(event.event());
    return eventsOf(move.to()).stream().filter(each -> !known.contains(each.index())).toList();
  }

  private String mapTokens(Move move) {
    List<Long> waiting = move.instance().countedTokens();
    if (!move.instance().hasOnlyCountedTokens())
      return "a token is on its way in element with id '%s'. Try again."
          .formatted(move.instance().element().id());
    var taken = new HashSet<Integer>();
    for (int i = 0; i < waiting.size(); i += 2) {
      Flow flow = move.instance().definition().model().flows().get(waiting.get(i).intValue());
      Flow to = flowToJoin(targets.getOrDefault(flow.id(), flow.id()));
      if (to == null)
        return "a token waits at a join behind sequence flow '%s', and there is no such flow to a join in the target process. Map it to one."
            .formatted(flow.id());
      String problem = turn.has(Feature.MIGRATED_JOINS) ? problemOf(move, flow, to, taken) : null;
      if (problem != null) return problem;
      move.countedTokens().add((long) to.index());
      move.countedTokens().add(waiting.get(i + 1));
    }
    return null;
  }

  /// @param taken indexes of the flows that other tokens of the scope go to
  private String problemOf(Move move, Flow flow, Flow to, Set<Integer> taken) {
    Element join = target.model().element(to.target());
    String before = move.instance().definition().model().element(flow.target()).id();
    if (join.node().scope() != move.to().index())
      return "a token waits behind sequence flow '%s' in '%s', and sequence flow '%s' lies in another scope. The flow scope of a token cannot be changed."
          .formatted(flow.id(), move.instance().element().id(), to.id());
    if (!targets.getOrDefault(before, join.id()).equals(join.id()))
      return "a token waits behind sequence flow '%s' at '%s', which is mapped to '%s', but sequence flow '%s' leads to '%s'. Tokens must stay with their gateway."
          .formatted(flow.id(), before, targets.get(before), to.id(), join.id());
    if (!taken.add(to.index()))
      return "tokens wait behind several sequence flows that are mapped to '%s'. Sequence flows cannot be merged."
          .formatted(to.id());
    return null;
  }

  private Flow flowToJoin(String id) {
    for (Flow other : target.model().flows())
      if (other.id().equals(id) && target.model().element(other.target()).isJoin()) return other;
    return null;
  }

  void run() {
    for (Move move : moves) run(move);
    if (turn.has(Feature.MIGRATED_JOINS)) moves.forEach(this::lookAtJoins);
  }

  /// What a join has waited for may be gone from the model. One that still waits does nothing.
  private void lookAtJoins(Move move) {
    List<Long> waiting = move.countedTokens();
    for (int i = 0; i < waiting.size(); i += 2) {
      Flow flow = target.model().flows().get(waiting.get(i).intValue());
      for (long left = waiting.get(i + 1); left > 0; left--)
        turn.then(new ActivateElement(move.instance().key(), flow.target(), flow.index()));
    }
  }

  private void run(Move move) {
    long key = move.instance().key();
    for (Subscription<?> closed : move.closed()) {
      ElementInstance holder = turn.state().elements().get(key);
      holder.end(closed.key(), turn);
    }
    Place before = move.instance().place();
    var place = new Place(key, before.processInstanceKey(), before.scopeKey(), target, move.to());
    List<Long> jobKeys = LongStream.of(move.instance().parts(PartKind.JOB)).boxed().toList();
    long taskKey = move.instance().part(PartKind.USER_TASK);
    turn.append(
        new ElementMigrated(place, before, move.kept(), move.countedTokens(), jobKeys, taskKey));
    ElementInstance migrated = turn.state().elements().get(key);
    if (turn.has(Feature.MIGRATED_EXECUTION_LISTENERS))
      MigratedListeners.move(migrated, before.element(), turn);
    for (long incident : migrated.parts(PartKind.INCIDENT)) {
      IncidentCreated of = turn.state().incidents().get(incident).created();
      turn.append(new IncidentMigrated(incident, of.type(), of.message(), key, of.jobKey(), place));
    }
    // What has not begun to wait does so when its incident is resolved.
    if (!migrated.isActive()) return;
    if (turn.has(Feature.MIGRATED_EVENTS)) MappedEvents.prolong(key, move.kept(), turn);
    Subscriptions.open(turn.state().elements().get(key), added(move), turn);
  }
}
