package io.skep.adapter.history.store;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.view.Entity;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/// The buffered changes since the history was last written, with one row per item however often it
/// has changed. The indexer fills the batch, [BatchSealer] takes the items of runs, and
/// [BatchWriter] the rest.
public final class Batch {
  /// The length from which [#hold] counts a text.
  private static final int LONG_CHARS = 16 << 10;

  private final Map<Entity, Part> parts = new EnumMap<>(Entity.class);
  private final Long2LongHashMap lastVariables = new Long2LongHashMap(0);
  private final Map<String, DefinitionFiles.Entry> files = new LinkedHashMap<>();
  private int size;
  private final List<Erased> erased = new ArrayList<>();

  private boolean isPurged;
  private boolean isPurgeUnwritten;
  private final List<Removal> removals = new ArrayList<>();
  private final List<Expired> expiries = new ArrayList<>();
  private final List<Losses.Entry> adoptedLosses = new ArrayList<>();
  private final List<Closing> closings = new ArrayList<>();
  private boolean isScrubbed;
  private @Nullable Rollouts rollouts;
  private long adoptedAtMs;
  private long longChars;
  private String lastLong = "";

  /// An item that must leave all files.
  public record Erased(Entity entity, long id) {}

  /// See [Segment].
  public record Closing(long number, long beforeMs) {}

  /// An expiry in the log.
  ///
  /// @param removalsBefore how many of the batch's removals came before it in the log
  public record Expired(Expiry expiry, int removalsBefore) {}

  /// The changed rows of one table, in arrival order.
  public static final class Part {
    private static final int RECENT = 512;

    final Table table;
    private final Long2ObjectHashMap<Row> byId = new Long2ObjectHashMap<>();
    public final List<Row> rows = new ArrayList<>();

    /// Some rows of [#byId], by the low bits of their IDs. Most lookups are for a new or a recent
    /// ID, and would otherwise miss the processor's cache.
    private final @Nullable Row[] recent = new Row[RECENT];

    private long highestId = Long.MIN_VALUE;

    Part(Table table) {
      this.table = table;
    }

    Row add(long id, boolean isNew) {
      var row = new Row(table, id, isNew);
      byId.put(id, row);
      rows.add(row);
      recent[(int) id & (RECENT - 1)] = row;
      highestId = Math.max(highestId, id);
      return row;
    }

    @Nullable Row get(long id) {
      if (id > highestId) return null;
      Row row = recent[(int) id & (RECENT - 1)];
      return row != null && row.id() == id ? row : byId.get(id);
    }

    void clear() {
      if (rows.isEmpty()) return;
      rows.clear();
      byId.clear();
      Arrays.fill(recent, null);
    }
  }

  public Batch() {
    for (Entity entity : Entity.values()) parts.put(entity, new Part(Table.of(entity)));
  }

  /// How many items have changed.
  public int size() {
    return size;
  }

  /// Returns the row for a new item.
  public Row begin(Entity entity, long id) {
    Row changed = get(entity, id);
    if (changed != null) {
      changed.begin();
      return changed;
    }
    size++;
    return part(entity).add(id, true);
  }

  /// Returns the row for changing an item that is stored, or was created in this batch.
  public Row change(Entity entity, long id) {
    Row row = get(entity, id);
    if (row != null) return row;
    size++;
    return part(entity).add(id, false);
  }

  /// The item if it has changed in this batch, else `null`.
  public @Nullable Row get(Entity entity, long id) {
    return part(entity).get(id);
  }

  /// Counts a text that a row is about to get, and that is not the value of a variable's row.
  ///
  /// @return an equal text. If one command gives many rows the same long text, they share it
  public String hold(String text) {
    if (text.length() < LONG_CHARS) return text;
    if (!text.equals(lastLong)) {
      lastLong = text;
      longChars += text.length();
    }
    return lastLong;
  }

  /// The length of the long texts that [#hold] has counted, in UTF-16 units.
  public long longChars() {
    return longChars;
  }

  /// Marks an item for deletion.
  public void remove(Entity entity, long id) {
    change(entity, id).remove();
  }

  /// Removes an item with personal data, whose bytes must also leave the files.
  public void erase(Entity entity, long id) {
    remove(entity, id);
    erased.add(new Erased(entity, id));
  }

  public List<Erased> erased() {
    return erased;
  }

  /// Records the new value of the setting with the withheld versions. It counts as one item.
  public void withhold(Rollouts value) {
    if (rollouts == null) size++;
    rollouts = value;
  }

  /// The last value that [#withhold] got in this batch, or `null` if it got none.
  @Nullable Rollouts rollouts() {
    return rollouts;
  }

  /// Records a file that the row of a process definition in this batch refers to.
  public void share(DefinitionFiles.Entry file) {
    files.putIfAbsent(file.hash(), file);
  }

  Collection<DefinitionFiles.Entry> files() {
    return files.values();
  }

  /// Records an expiry, whose rows are deleted when the batch is written.
  public void expire(Expiry expiry) {
    expiries.add(new Expired(expiry, removals.size()));
  }

  public List<Expired> expiries() {
    return expiries;
  }

  /// Records the losses of a removed partition.
  public void adopt(List<Losses.Entry> losses) {
    adoptedLosses.addAll(losses);
  }

  public List<Losses.Entry> adoptedLosses() {
    return adoptedLosses;
  }

  /// Plans a segment for the root instances that ended before a time, in epoch milliseconds.
  public void closeSegment(long position, long beforeMs) {
    closings.add(new Closing(position, beforeMs));
  }

  public List<Closing> closings() {
    return closings;
  }

  /// Records an erasure, which requires all hidden items to be removed from the segment files.
  public void scrub() {
    isScrubbed = true;
  }

  public boolean isScrubbed() {
    return isScrubbed;
  }

  /// Records the time at which rows of a removed partition arrived, in epoch milliseconds.
  public void noteAdoption(long timeMs) {
    adoptedAtMs = timeMs;
  }

  /// The time of the last adoption in this batch, or 0 if there was none.
  public long adoptedAtMs() {
    return adoptedAtMs;
  }

  /// Whether writing the batch deletes stored rows by a purge, erasure, deletion or expiry.
  public boolean isDropping() {
    return isDeleting() || !expiries.isEmpty();
  }

  /// Records a user's deletion, which applies to the live file, the segments and the archive.
  public void delete(Removal.Kind kind, long what) {
    removals.add(new Removal(kind, what));
  }

  /// The deletions by users, in log order.
  public List<Removal> removals() {
    return removals;
  }

  /// Discards the buffered changes, and records that all stored rows must be deleted.
  public void purge() {
    clear();
    isPurged = true;
    isPurgeUnwritten = true;
  }

  /// Returns `true` once after a purge. The caller must then empty the tables.
  public boolean takePurge() {
    boolean isDue = isPurgeUnwritten;
    isPurgeUnwritten = false;
    return isDue;
  }

  /// Records that a process instance has a new variable.
  public void noteVariable(long instanceKey, long key) {
    lastVariables.put(instanceKey, key);
  }

  /// The key of the variable that an instance got last in this batch, 0 if it got none.
  public long lastVariable(long instanceKey) {
    return lastVariables.get(instanceKey);
  }

  public Part part(Entity entity) {
    return requireNonNull(parts.get(entity));
  }

  /// Discards the rows of one table after they are written.
  public void clear(Entity entity) {
    Part part = part(entity);
    size -= part.rows.size();
    part.clear();
  }

  /// Takes rows out of the batch, so that they are not written.
  public void discard(List<Row> rows) {
    rows.forEach(Row::discard);
    for (Part part : parts.values()) {
      int before = part.rows.size();
      if (!part.rows.removeIf(Row::isDiscarded)) continue;
      size -= before - part.rows.size();
      Arrays.fill(part.recent, null);
      // Removing an entry from this map costs more than adding one.
      if (part.rows.size() < before / 2) {
        part.byId.clear();
        for (Row row : part.rows) part.byId.put(row.id(), row);
      } else {
        for (Row row : rows) if (row.table().equals(part.table)) part.byId.remove(row.id());
      }
    }
  }

  /// Starts to count the [#longChars] again, after their rows have left the batch.
  public void forgetLongTexts() {
    longChars = 0;
    lastLong = "";
  }

  /// Whether writing the batch deletes rows for another reason than their age.
  public boolean isDeleting() {
    return isPurged || isScrubbed || !erased.isEmpty() || !removals.isEmpty();
  }

  public boolean isPurged() {
    return isPurged;
  }

  Iterable<Part> parts() {
    return parts.values();
  }

  /// Empties the batch, and keeps its allocated capacity.
  public void clear() {
    size = 0;
    erased.clear();
    lastVariables.clear();
    files.clear();
    expiries.clear();
    adoptedLosses.clear();
    closings.clear();
    isScrubbed = false;
    rollouts = null;
    adoptedAtMs = 0;
    forgetLongTexts();
    isPurged = false;
    isPurgeUnwritten = false;
    removals.clear();
    parts.values().forEach(Part::clear);
  }
}
