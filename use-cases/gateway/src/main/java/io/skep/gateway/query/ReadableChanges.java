package io.skep.gateway.query;

import static java.util.Objects.requireNonNull;

import io.skep.domain.search.Changes;
import io.skep.domain.search.Changes.Change;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.out.Scheduler;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Filters change notifications down to the items that one caller may read. A change names no
/// process or assignee, so this searches the history in the caller's scope, one round at a time for
/// all waiting changes. A change outside of instances, such as a deployment, is reported only if
/// the caller may read all items of its kind.
final class ReadableChanges implements Consumer<Changes> {
  /// The pause between two rounds of searches.
  static final long PAUSE_MS = 250;

  /// If more changes are waiting, the listener is notified that anything may have changed.
  static final int MOST_WAITING = 2_000;

  private static final Map<String, Entity> BY_PATH =
      Stream.of(Entity.values()).collect(Collectors.toMap(Entity::path, Function.identity()));

  private final Queries queries;
  private final Scheduler scheduler;
  private final TenantScope scope;
  private final Consumer<Changes> listener;
  private final Map<Entity, Condition> readable = new EnumMap<>(Entity.class);
  private final Set<Doubt> waiting = new LinkedHashSet<>();
  private long upTo;
  private boolean isAsking;

  /// A change that is reported only if the caller may read such an item of its instance.
  private record Doubt(long instanceKey, String tenantId, Entity entity) {
    /// Items are readable with their instance, except tasks and decisions, which have own rules.
    Entity askedAs() {
      boolean hasOwnRule = entity == Entity.USER_TASK || entity == Entity.DECISION_INSTANCE;
      return hasOwnRule ? entity : Entity.PROCESS_INSTANCE;
    }

    Change change() {
      return new Change(instanceKey, tenantId, List.of(entity.path()));
    }
  }

  ReadableChanges(
      Queries queries, Scheduler scheduler, TenantScope scope, Consumer<Changes> listener) {
    this.queries = queries;
    this.scheduler = scheduler;
    this.scope = scope;
    this.listener = listener;
    for (Entity entity : Entity.values())
      readable.put(entity, ReadRule.of(entity).readable().apply(scope.grants()));
  }

  @Override
  public void accept(Changes changes) {
    var certain = new ArrayList<Change>();
    var doubts = new ArrayList<Doubt>();
    for (Change change : changes.changes()) {
      if (!change.tenantId().isEmpty() && !scope.sees(change.tenantId())) continue;
      for (String path : change.entities()) {
        // A newer broker may know more kinds.
        Entity entity = BY_PATH.get(path);
        if (entity == null || ReadRule.NEVER.equals(readable.get(entity))) continue;
        var doubt = new Doubt(change.processInstanceKey(), change.tenantId(), entity);
        if (Condition.ALWAYS.equals(readable.get(entity))) certain.add(doubt.change());
        else if (doubt.instanceKey != 0) doubts.add(doubt);
      }
    }
    boolean isWhole = keep(changes.upTo(), doubts) && changes.isWhole();
    if (!isWhole || !certain.isEmpty())
      listener.accept(new Changes(changes.upTo(), isWhole, certain));
    ask();
  }

  /// Queues changes for the next round. Returns false if the queue has overflowed.
  private synchronized boolean keep(long position, List<Doubt> doubts) {
    upTo = position;
    waiting.addAll(doubts);
    if (waiting.size() <= MOST_WAITING) return true;
    waiting.clear();
    return false;
  }

  private void ask() {
    List<Doubt> doubts;
    long position;
    synchronized (this) {
      if (isAsking || waiting.isEmpty()) return;
      isAsking = true;
      doubts = List.copyOf(waiting);
      position = upTo;
      waiting.clear();
    }
    CompletableFuture<List<Change>> all = CompletableFuture.completedFuture(List.of());
    for (List<Doubt> alike :
        doubts.stream().collect(Collectors.groupingBy(Doubt::askedAs)).values())
      all = all.thenCombine(permitted(alike), ReadableChanges::concat);
    var _ =
        all.whenComplete(
            (found, failure) -> {
              if (failure != null) listener.accept(new Changes(position, false, List.of()));
              else if (!found.isEmpty()) listener.accept(new Changes(position, true, found));
              scheduler.schedule(PAUSE_MS, this::goOn);
            });
  }

  private static List<Change> concat(List<Change> some, List<Change> others) {
    return Stream.concat(some.stream(), others.stream()).toList();
  }

  private void goOn() {
    synchronized (this) {
      isAsking = false;
    }
    ask();
  }

  private CompletableFuture<List<Change>> permitted(List<Doubt> alike) {
    Entity entity = alike.getFirst().askedAs();
    Field instance = requireNonNull(entity.processInstanceField());
    Object[] keys = alike.stream().map(Doubt::instanceKey).distinct().toArray();
    Condition theirs = Condition.compare(instance, Operator.IN, keys);
    return queries
        .count(scope, new Tally(entity, theirs, List.of(instance), null))
        .thenApply(
            groups -> {
              var found = new HashSet<Object>();
              for (Tally.Group group : groups) found.add(group.values().getFirst());
              return alike.stream()
                  .filter(doubt -> found.contains(doubt.instanceKey))
                  .map(Doubt::change)
                  .toList();
            })
        .toCompletableFuture();
  }
}
