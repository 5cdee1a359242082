package io.skep.analysis.replay;

import io.skep.analysis.replay.Cause.Kind;
import io.skep.analysis.replay.Payloads.Payload;
import io.skep.analysis.replay.Tracer.Node;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Lists the inputs that may have come next, the most likely first.
///
/// Usually the history leaves one. There are more if several inputs arrived in the same
/// millisecond, or if it does not show which input created a variable.
final class Choices {
  /// In the order of likelihood.
  private enum Rank {
    REPEATS_INPUTS,
    /// An update that no element has made.
    CLIENT_UPDATE,
    /// It creates the next item of the history.
    EXPLAINS_NEXT,
    /// It has no visible effect but the next group of variables.
    TAKES_GROUP,
    NO_EFFECT,
    /// It happened before its effect, and the next item lies within its element.
    DELAYED,
    CLIENT_VARIABLES,
    /// Something else seems to come first.
    OUT_OF_ORDER,
    CANCELLATION,
    UNLIKELY
  }

  private record Choice(Rank rank, long firstUpdate, long effectKey, Supplier<Input> input) {}

  private static final Comparator<Choice> ORDER =
      Comparator.comparing(Choice::rank)
          .thenComparingLong(Choice::firstUpdate)
          .thenComparingLong(Choice::effectKey);

  private final Past past;
  private final Run run;
  private final Progress progress;
  private final List<Past.Variable> group;
  private final Past.@Nullable Timed next;
  private final Past.@Nullable Update update;
  private final List<Cause> causes;
  private final List<Choice> choices = new ArrayList<>();

  /// The time of the next input, epoch milliseconds.
  private final long atMs;

  private Choices(Past past, Run run, Progress progress) {
    this.past = past;
    this.run = run;
    this.progress = progress;
    group = new Payloads(past, progress).nextGroup();
    next = progress.nextTimed();
    update = progress.updates.isEmpty() ? null : progress.updates.firstEntry().getValue();
    causes = Causes.of(past, run, progress);
    long earliest = past.root().endMs();
    if (next != null) earliest = Math.min(earliest, next.startMs());
    if (update != null) earliest = Math.min(earliest, update.timeMs());
    for (Cause cause : causes)
      if (!cause.kind().isGuess()) earliest = Math.min(earliest, cause.atMs());
    atMs = Math.max(earliest, run.nowMs());
  }

  /// Each input is computed on demand, which is possible only until the run advances.
  static List<Supplier<Input>> of(Past past, Run run, Progress progress) {
    Input listener = unrecordedListener(run, progress);
    return listener != null ? List.of(() -> listener) : new Choices(past, run, progress).list();
  }

  /// See [Past#isReplayed].
  private static @Nullable Input unrecordedListener(Run run, Progress progress) {
    for (Node node : run.tracer().active())
      for (Job job : run.jobs(node))
        if (job.origin().kind().isTaskListener() && progress.jobOf(job.key()) == null)
          return new Input.CompleteJob(
              run.nowMs(), node.address, job.origin().kind(), job.type(), JsonObject.empty(), null);
    return null;
  }

  private List<Supplier<Input>> list() {
    List<Cause> due = causes.stream().filter(cause -> cause.atMs() <= atMs).toList();
    long certain = due.stream().filter(cause -> !cause.kind().isGuess()).count();
    for (Cause cause : causes) {
      if (cause.atMs() <= atMs) addDue(cause, certain == 1);
      else if (cause.kind() != Kind.EXACT) addEarly(cause);
    }
    addVariables(due.stream().anyMatch(cause -> cause.kind() == Kind.RESOLUTION));
    choices.sort(ORDER);
    return choices.stream().map(Choice::input).toList();
  }

  private boolean isNextDue() {
    return next != null && next.startMs() <= atMs;
  }

  private void addDue(Cause cause, boolean isOnlyOne) {
    Payload payload = cause.payload().get();
    long effectKey = cause.effectKey();
    if (effectKey == 0 && isOnlyOne && next != null && isNextDue()) effectKey = next.key();
    boolean mayTakeGroup = effectKey != 0 || !isGroupLater(cause);
    Rank rank = rankOf(cause, payload, effectKey, mayTakeGroup);
    boolean prefersGroup = payload.takesGroup() && mayTakeGroup;
    JsonObject first = prefersGroup ? payload.withGroup() : payload.certain();
    add(rank, payload.firstUpdate(), effectKey, cause, first);
    if (payload.takesGroup())
      add(Rank.UNLIKELY, 0, 0, cause, prefersGroup ? payload.certain() : payload.withGroup());
    // The updates may belong to another instance of the same element.
    if (payload.firstUpdate() != Long.MAX_VALUE && !isOnlyOne)
      add(Rank.UNLIKELY, 1, 0, cause, JsonObject.empty());
    JsonObject fallback = payload.fallback();
    if (fallback != null) add(Rank.UNLIKELY, 1, 0, cause, fallback);
  }

  private Rank rankOf(Cause cause, Payload payload, long effectKey, boolean mayTakeGroup) {
    if (repeatsInputs(cause)) return Rank.REPEATS_INPUTS;
    if (cause.kind().isGuess()) return Rank.UNLIKELY;
    if (cause.kind() == Kind.CANCELLATION) return Rank.CANCELLATION;
    if (payload.isBlocked()) return Rank.OUT_OF_ORDER;
    if (effectKey == 0)
      return payload.takesGroup() && mayTakeGroup ? Rank.TAKES_GROUP : Rank.NO_EFFECT;
    boolean isNext = next != null && effectKey == next.key();
    return isNext && (group.isEmpty() || isGroupWithin(cause.maxGap()))
        ? Rank.EXPLAINS_NEXT
        : Rank.OUT_OF_ORDER;
  }

  /// Whether the next item follows the group directly, and with at most this gap between keys.
  private boolean isGroupWithin(long maxGap) {
    long lastKey = group.getLast().key();
    Map.Entry<Long, Past.Item> after = progress.items.higherEntry(lastKey);
    return after != null
        && after.getValue() instanceof Past.Timed
        && after.getKey() - lastKey <= maxGap;
  }

  /// Whether the group is so close to a later item that one command must have created both.
  private boolean isGroupLater(Cause cause) {
    return !group.isEmpty()
        && !isNextDue()
        && cause.maxGap() != Cause.ANY_GAP
        && isGroupWithin(cause.maxGap());
  }

  /// Whether the next update may come from the input mappings that a resolution runs again.
  private boolean repeatsInputs(Cause cause) {
    Node holder = progress.nodeOf(cause.holder().key());
    return cause.kind().isResolution()
        && update != null
        && update.timeMs() <= atMs
        && update.scopeKey() == cause.holder().key()
        && holder != null
        && holder.element().node().inputs() != null
        && !run.state(holder).isCompleting();
  }

  /// Adds a cause whose effect comes later, in case it explains what nothing else does.
  private void addEarly(Cause cause) {
    boolean explainsItem =
        next != null && isNextDue() && past.contains(cause.holder(), next.elementKey());
    boolean explainsGroup =
        cause.kind().isResolution()
            && !group.isEmpty()
            && group.getFirst().scopeKey() == cause.holder().key();
    Rank rank =
        (explainsItem && group.isEmpty() && !cause.kind().isGuess()) || explainsGroup
            ? Rank.DELAYED
            : Rank.UNLIKELY;
    choices.add(
        new Choice(
            repeatsInputs(cause) ? Rank.REPEATS_INPUTS : rank,
            Long.MAX_VALUE,
            cause.effectKey() == 0 ? Long.MAX_VALUE : cause.effectKey(),
            () -> cause.input().create(atMs, cause.payload().get().certain())));
  }

  private void add(Rank rank, long firstUpdate, long effectKey, Cause cause, JsonObject variables) {
    choices.add(
        new Choice(rank, firstUpdate, effectKey, () -> cause.input().create(atMs, variables)));
  }

  /// Adds that a client has set variables.
  ///
  /// @param isResolving whether an incident may be resolved now; its updates have no element either
  private void addVariables(boolean isResolving) {
    var created = new LinkedHashMap<String, String>();
    long createdIn = group.isEmpty() ? 0 : group.getFirst().scopeKey();
    for (Past.Variable variable : group) {
      if (variable.scopeKey() != createdIn) break;
      created.put(variable.name(), variable.value());
    }
    addSet(Rank.CLIENT_VARIABLES, createdIn, created);
    if (update == null || update.timeMs() > atMs) return;
    if (progress.items.containsKey(update.variableKey())) return;
    var updated = new LinkedHashMap<String, String>();
    for (Past.Update each : progress.updates.values()) {
      if (each.timeMs() != update.timeMs()
          || each.scopeKey() != update.scopeKey()
          || !Objects.equals(each.elementId(), update.elementId())
          || progress.items.containsKey(each.variableKey())
          || updated.putIfAbsent(each.name(), each.value()) != null) break;
    }
    Rank rank = isResolving ? Rank.CLIENT_VARIABLES : Rank.CLIENT_UPDATE;
    addSet(update.elementId() == null ? rank : Rank.CANCELLATION, update.scopeKey(), updated);
    if (createdIn != update.scopeKey()) return;
    var both = new LinkedHashMap<>(updated);
    both.putAll(created);
    addSet(Rank.UNLIKELY, createdIn, both);
  }

  private void addSet(Rank rank, long scopeKey, Map<String, String> values) {
    Node scope = progress.nodeOf(scopeKey);
    if (scope == null) return;
    choices.add(
        new Choice(
            rank,
            0,
            0,
            () -> new Input.SetVariables(atMs, scope.address, Payloads.toJson(values))));
  }
}
