package io.skep.domain.engine.process.queue;

import static java.util.stream.Collectors.toMap;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.process.queue.DelayCommand.AnnounceLags;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The [Lag]s of all partitions, as one of them knows them. While a lag lasts, the messages and
/// signals that its instances may wait for are kept.
///
/// A partition announces a lag in the turn that delays the first instance. It therefore reaches a
/// message's partition no later than a subscription would have without the delay.
public record Lags(List<Lag> all) {
  private static final RecordForm<Lags> FORM = RecordForm.of(Lags.class);

  /// Stored like a cluster setting, but each partition has its own value.
  public static final ClusterSetting<Lags> SETTING =
      ClusterSetting.of("lags", new Lags(List.of()), FORM::write, FORM::read);

  public static Lags of(State state) {
    return state.settings().get(SETTING);
  }

  /// Whether a delayed instance may wait for a message.
  public boolean awaitMessage(String tenantId, String name) {
    return !all.isEmpty() && all.stream().anyMatch(lag -> lag.awaitsMessage(tenantId, name));
  }

  /// Whether an instance that a pause or a hold may have stopped may wait for a message.
  public boolean awaitMessageForLong(String tenantId, String name) {
    return !all.isEmpty()
        && all.stream().anyMatch(lag -> lag.isLong() && lag.awaitsMessage(tenantId, name));
  }

  /// Whether a delayed instance may wait for a signal, which its partition has no room to keep.
  public boolean refuseSignal(String tenantId, String name) {
    return !all.isEmpty()
        && all.stream().anyMatch(lag -> lag.isFull() && lag.awaitsSignal(tenantId, name));
  }

  List<Lag> on(int partitionId) {
    return all.stream().filter(lag -> lag.partitionId() == partitionId).toList();
  }

  /// The lag of a version on a partition, `null` if there is none.
  @Nullable Lag find(int partitionId, long definitionKey) {
    for (Lag lag : all)
      if (lag.partitionId() == partitionId && lag.definitionKey() == definitionKey) return lag;
    return null;
  }

  /// Brings this partition's lags up to date, and announces a change.
  static void review(Turn turn) {
    State state = turn.state();
    List<Long> definitions = lagging(state);
    Lags known = of(state);
    if (definitions.isEmpty() && known.all.isEmpty()) return;

    int here = state.partitionId();
    List<Lag> before = known.on(here);
    Map<Long, Lag> byKey = before.stream().collect(toMap(Lag::definitionKey, lag -> lag));
    var own = new ArrayList<Lag>();
    for (long key : definitions)
      own.add(byKey.containsKey(key) ? byKey.get(key) : AwaitedNames.of(key, state));
    if (!own.equals(before)) KeptSignals.keepOnlyFor(own, turn);
    boolean isLong = Restraints.exist(state);
    boolean isFull = KeptSignals.of(state).isFull();
    own.replaceAll(lag -> lag.with(isLong, isFull));
    if (own.equals(before)) return;
    receive(here, own, turn);
    if (!announced(own).equals(announced(before))) announce(turn);
  }

  /// Safe mode stops timers without visiting their instances, so any of those may be late.
  private static List<Long> lagging(State state) {
    return Restraints.hasTimersOfSafeMode(state)
        ? Arrays.stream(state.elements().instantiated()).sorted().boxed().toList()
        : state.elements().queued().lagging();
  }

  /// Whether lags from safe mode may be left, which only a [#review] ends.
  static boolean mayOutlastSafeMode(State state) {
    return Holds.of(state).safeModeEndedAtMs() != 0 && !of(state).on(state.partitionId()).isEmpty();
  }

  private static List<Lag> announced(List<Lag> own) {
    return own.stream().filter(Lag::concernsOthers).toList();
  }

  /// Sends this partition's lags to all others.
  public static void announce(Turn turn) {
    int here = turn.state().partitionId();
    Mail.broadcast(List.of(new AnnounceLags(here, announced(of(turn.state()).on(here)))), turn);
  }

  /// Sends them again if there are any, because a partition was added.
  public static void announceIfAny(Turn turn) {
    if (!announced(of(turn.state()).on(turn.state().partitionId())).isEmpty()) announce(turn);
  }

  static void receive(int partitionId, List<Lag> lags, Turn turn) {
    Lags before = of(turn.state());
    var all = new ArrayList<>(before.all);
    all.removeIf(
        lag -> lag.partitionId() == partitionId || lag.partitionId() > turn.partitionCount());
    all.addAll(lags);
    if (!all.equals(before.all))
      turn.append(new SettingChanged<>(-1, SETTING, new Lags(List.copyOf(all))));
  }
}
