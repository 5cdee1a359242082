package io.skep.domain.engine.process.deployment.rollout;

import static java.util.Objects.requireNonNull;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.process.deployment.rollout.GuardEvent.CellChanged;
import io.skep.domain.engine.process.deployment.rollout.GuardEvent.SampleReceived;
import io.skep.domain.engine.process.deployment.rollout.GuardEvent.WatchChanged;
import io.skep.domain.engine.process.deployment.rollout.GuardEvent.WatchEnded;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The counts by which guards compare the versions of the running rollouts. Only
/// [io.skep.domain.engine.State#apply] calls apply.
public final class GuardTable {
  private static final RecordForm<Stored> FORM = RecordForm.of(Stored.class);
  private static final Comparator<CellKey> ORDER =
      Comparator.comparingLong(CellKey::period)
          .thenComparing(key -> key.point.kind())
          .thenComparing(key -> key.point.elementId());

  private final Journal journal;
  private final TreeMap<Long, Entry> entries = new TreeMap<>();

  public GuardTable(Journal journal) {
    this.journal = journal;
  }

  private record CellKey(long period, GuardPoint point) {
    static CellKey of(GuardCell cell) {
      return new CellKey(cell.period(), cell.point());
    }
  }

  /// @param samples on partition 1, those of the other partitions by their IDs
  private record Entry(
      GuardWatch watch, Map<CellKey, GuardCell> cells, Map<Integer, GuardSample> samples) {
    static Entry of(GuardWatch watch) {
      return new Entry(watch, new TreeMap<>(ORDER), new TreeMap<>());
    }
  }

  /// An immutable copy of one rollout's entry, for a snapshot.
  public record Stored(GuardWatch watch, List<GuardCell> cells, List<GuardSample> samples) {}

  /// Whether nothing is counted, as is the case without a running rollout.
  public boolean isEmpty() {
    return entries.isEmpty();
  }

  /// When the next review is due, in epoch milliseconds by the leader's clock; [Long#MAX_VALUE] if
  /// none is.
  public long nextDueAtMs() {
    if (entries.isEmpty()) return Long.MAX_VALUE;
    long dueAtMs = Long.MAX_VALUE;
    for (Entry entry : entries.values()) dueAtMs = Math.min(dueAtMs, entry.watch.dueAtMs());
    return dueAtMs;
  }

  /// The IDs of the rollouts whose review is due, ascending.
  public List<Long> dueAt(long machineMs) {
    if (entries.isEmpty()) return List.of();
    return rolloutIds().stream().filter(id -> watch(id).dueAtMs() <= machineMs).toList();
  }

  List<Long> rolloutIds() {
    return List.copyOf(entries.keySet());
  }

  GuardWatch watch(long rolloutId) {
    Entry entry = entries.get(rolloutId);
    return entry == null ? GuardWatch.empty(rolloutId) : entry.watch;
  }

  @Nullable GuardCell cell(long rolloutId, long period, GuardPoint point) {
    Entry entry = entries.get(rolloutId);
    return entry == null ? null : entry.cells.get(new CellKey(period, point));
  }

  int cellCount(long rolloutId) {
    Entry entry = entries.get(rolloutId);
    return entry == null ? 0 : entry.cells.size();
  }

  List<GuardCell> cells(long rolloutId) {
    Entry entry = entries.get(rolloutId);
    return entry == null ? List.of() : List.copyOf(entry.cells.values());
  }

  @Nullable GuardSample sample(long rolloutId, int partitionId) {
    Entry entry = entries.get(rolloutId);
    return entry == null ? null : entry.samples.get(partitionId);
  }

  public void apply(GuardEvent event) {
    long id = event.rolloutId();
    switch (event) {
      case CellChanged(_, GuardCell cell) -> put(entry(id).cells, CellKey.of(cell), cell);
      case SampleReceived(_, GuardSample sample) ->
          put(entry(id).samples, sample.partitionId(), sample);
      case WatchChanged(GuardWatch watch) -> replace(entry(id), watch);
      case WatchEnded _ -> put(entries, id, null);
    }
  }

  private Entry entry(long rolloutId) {
    if (!entries.containsKey(rolloutId))
      put(entries, rolloutId, Entry.of(GuardWatch.empty(rolloutId)));
    return requireNonNull(entries.get(rolloutId));
  }

  private void replace(Entry old, GuardWatch watch) {
    put(entries, watch.rolloutId(), new Entry(watch, old.cells, old.samples));
    for (GuardPeriod period : old.watch.periods()) {
      if (watch.periods().contains(period)) continue;
      for (CellKey key : List.copyOf(old.cells.keySet()))
        if (key.period == period.key()) put(old.cells, key, null);
    }
  }

  /// @param value `null` to remove the key
  private <K, V> void put(Map<K, V> map, K key, @Nullable V value) {
    V before = map.get(key);
    map.compute(key, (_, _) -> value);
    journal.note((_, _) -> map.compute(key, (_, _) -> before), 0, key);
  }

  /// What [#write] needs.
  public List<Stored> stored() {
    return entries.values().stream()
        .map(
            entry ->
                new Stored(
                    entry.watch,
                    List.copyOf(entry.cells.values()),
                    List.copyOf(entry.samples.values())))
        .toList();
  }

  public static void write(List<Stored> all, StateWriter out) {
    out.writeInt(all.size());
    for (Stored each : all) FORM.write(each, out);
  }

  /// Reads what [#write] wrote into an empty table.
  public void read(StateReader in) {
    for (int left = in.readCount(); left > 0; left--) {
      Stored stored = FORM.read(in);
      Entry entry = Entry.of(stored.watch);
      for (GuardCell cell : stored.cells) entry.cells.put(CellKey.of(cell), cell);
      for (GuardSample sample : stored.samples) entry.samples.put(sample.partitionId(), sample);
      entries.put(stored.watch.rolloutId(), entry);
    }
  }
}
