package io.skep.domain.engine.process.queue;

import static java.util.Objects.requireNonNull;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.signal.SignalCommand.ReachListeners;
import io.skep.domain.engine.process.signal.SignalCommand.ReceiveQueuedSignal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The signals that delayed instances of a partition may yet come to wait for, in the order of
/// their arrival. Each is stored once, and each root instance reads those after its current cause.
///
/// @param bytes the size of their variables
public record KeptSignals(List<Kept> all, long bytes) {
  /// With this many signals, a partition has further ones of these names refused.
  public static final int MAX_SIGNALS = 10_000;

  /// The same for the size of their variables.
  public static final int MAX_BYTES = 4 << 20;

  private static final RecordForm<KeptSignals> FORM = RecordForm.of(KeptSignals.class);

  /// Stored like a cluster setting, but each partition has its own value.
  public static final ClusterSetting<KeptSignals> SETTING =
      ClusterSetting.of("kept-signals", new KeptSignals(List.of(), 0), FORM::write, FORM::read);

  /// A signal, and when it arrived.
  ///
  /// @param throwerKey the root instance that has thrown it, and has had it already; else 0
  public record Kept(Moment moment, long throwerKey, ReachListeners signal) {}

  static KeptSignals of(State state) {
    return state.settings().get(SETTING);
  }

  boolean isFull() {
    return all.size() >= MAX_SIGNALS || bytes >= MAX_BYTES;
  }

  /// Whether a delayed instance of this partition may come to wait for a signal.
  public static boolean isNeeded(ReachListeners signal, State state) {
    Lags lags = Lags.of(state);
    return !lags.all().isEmpty() && isAwaited(signal, lags.on(state.partitionId()));
  }

  /// The moment of a signal that arrives now. It is the latest, even if the clock was set back.
  public static Moment nextMoment(Turn turn) {
    List<Kept> all = of(turn.state()).all;
    long atMs = all.isEmpty() ? turn.nowMs() : Math.max(turn.nowMs(), all.getLast().moment.atMs());
    return new Moment(atMs, turn.nextKey(), false);
  }

  public static void add(Kept kept, Turn turn) {
    KeptSignals before = of(turn.state());
    var all = new ArrayList<>(before.all);
    all.add(kept);
    long bytes = before.bytes + kept.signal.variables().textLength();
    turn.append(new SettingChanged<>(kept.moment.key(), SETTING, new KeptSignals(all, bytes)));
  }

  private static boolean isAwaited(ReachListeners signal, List<Lag> lags) {
    return lags.stream().anyMatch(lag -> lag.awaitsSignal(signal.tenantId(), signal.name()));
  }

  /// Drops the signals that none of the lags needs.
  static void keepOnlyFor(List<Lag> lags, Turn turn) {
    List<Kept> before = of(turn.state()).all;
    List<Kept> all = before.stream().filter(kept -> isAwaited(kept.signal, lags)).toList();
    if (all.size() == before.size()) return;
    long bytes = all.stream().mapToLong(kept -> kept.signal.variables().textLength()).sum();
    turn.append(new SettingChanged<>(-1, SETTING, new KeptSignals(all, bytes)));
  }

  /// The moment at which a signal was kept, `null` if it was not.
  public static @Nullable Moment momentOf(ReachListeners signal, State state) {
    for (Kept kept : of(state).all.reversed())
      if (kept.signal.signalKey() == signal.signalKey()) return kept.moment;
    return null;
  }

  /// The next signal for a delayed root instance as its cause, `null` if there is none.
  static @Nullable QueuedCause nextFor(ElementInstance root, State state) {
    List<Kept> all = of(state).all;
    Lag lag =
        all.isEmpty() ? null : Lags.of(state).find(state.partitionId(), root.definition().key());
    if (lag == null || lag.signals().isEmpty()) return null;
    Moment current = requireNonNull(root.delay()).current();
    int from = 0;
    for (int to = all.size(); from < to; ) {
      int middle = (from + to) >>> 1;
      if (all.get(middle).moment.isAfter(current)) to = middle;
      else from = middle + 1;
    }
    for (Kept kept : all.subList(from, all.size()))
      if (kept.throwerKey != root.key()
          && lag.awaitsSignal(kept.signal.tenantId(), kept.signal.name()))
        return new QueuedCause(
            kept.moment, List.of(new ReceiveQueuedSignal(root.key(), 0, kept.signal)), 0);
    return null;
  }
}
