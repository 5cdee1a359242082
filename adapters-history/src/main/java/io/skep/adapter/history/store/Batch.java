package io.skep.adapter.history.store;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.view.Entity;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/// The changes since the index was last written, one row for each item however often it has
/// changed.
public final class Batch {
  private final Map<Entity, Part> parts = new EnumMap<>(Entity.class);
  private int size;
  private boolean isErasing;

  private boolean isPurged;
  private boolean isPurgeUnwritten;
  private final List<Removal> removals = new ArrayList<>();
  private final List<Expired> expiries = new ArrayList<>();
  private final List<Closing> closings = new ArrayList<>();
  private boolean isScrubbed;
  private long adoptedAtMs;

  /// See [Segment].
  public record Closing(long number, long beforeMs) {}

  /// @param removalsBefore how many of the batch's removals came before it in the log
  record Expired(Expiry expiry, int removalsBefore) {}

  /// Of one table. Rows are kept in the order in which they came, which is that of their numbers
  /// for new ones: the end of a table is the cheapest place to write to.
  public static final class Part {
    final Table table;
    final Long2ObjectHashMap<Row> byId = new Long2ObjectHashMap<>();
    public final List<Row> rows = new ArrayList<>();

    Part(Table table) {
      this.table = table;
    }

    Row add(long id, boolean isNew) {
      var row = new Row(table, id, isNew);
      byId.put(id, row);
      rows.add(row);
      return row;
    }
  }

  public Batch() {
    for (Entity entity : Entity.values()) parts.put(entity, new Part(Table.of(entity)));
  }

  /// How many items have changed.
  public int size() {
    return size;
  }

  /// An item that begins.
  public Row begin(Entity entity, long id) {
    Row changed = get(entity, id);
    if (changed != null) {
      changed.begin();
      return changed;
    }
    size++;
    return part(entity).add(id, true);
  }

  /// An item that was there, or began in this batch.
  public Row change(Entity entity, long id) {
    Row row = get(entity, id);
    if (row != null) return row;
    size++;
    return part(entity).add(id, false);
  }

  /// The item if it has changed in this batch, else `null`.
  public @Nullable Row get(Entity entity, long id) {
    return part(entity).byId.get(id);
  }

  /// An item that is gone.
  public void remove(Entity entity, long id) {
    change(entity, id).remove();
  }

  /// Removes an item with personal data, which must also leave the write-ahead log.
  public void erase(Entity entity, long id) {
    remove(entity, id);
    isErasing = true;
  }

  /// Old rows are to be dropped.
  public void expire(Expiry expiry) {
    expiries.add(new Expired(expiry, removals.size()));
  }

  List<Expired> expiries() {
    return expiries;
  }

  /// The root instances that ended before a time, in epoch milliseconds, are to form a segment.
  public void closeSegment(long position, long beforeMs) {
    closings.add(new Closing(position, beforeMs));
  }

  public List<Closing> closings() {
    return closings;
  }

  /// An erasure has all hidden items leave the segments' files.
  public void scrub() {
    isScrubbed = true;
    isErasing = true;
  }

  public boolean isScrubbed() {
    return isScrubbed;
  }

  /// Rows of a removed partition have come at a time, in epoch milliseconds.
  public void noteAdoption(long timeMs) {
    adoptedAtMs = timeMs;
  }

  /// Returns 0 if none have come.
  public long adoptedAtMs() {
    return adoptedAtMs;
  }

  /// Whether rows go that were written before.
  public boolean isDropping() {
    return isPurged || isErasing || !removals.isEmpty() || !expiries.isEmpty();
  }

  /// Something was deleted by a user, wherever it is by now.
  public void delete(Removal.Kind kind, long what) {
    removals.add(new Removal(kind, what));
  }

  /// What was deleted.
  public List<Removal> removals() {
    return removals;
  }

  /// Everything is gone, whenever it was written. What comes next begins anew.
  public void purge() {
    clear();
    isPurged = true;
    isPurgeUnwritten = true;
  }

  /// Whether the tables have yet to be emptied, which the caller does now.
  boolean takePurge() {
    boolean isDue = isPurgeUnwritten;
    isPurgeUnwritten = false;
    return isDue;
  }

  /// The row that was begun last among those with this number in a column, `null` if there is none.
  public @Nullable Row lastNew(Entity entity, int column, long number) {
    for (Row row : part(entity).rows.reversed())
      if (row.isNew() && row.number(column) == number) return row;
    return null;
  }

  public Part part(Entity entity) {
    return requireNonNull(parts.get(entity));
  }

  /// Forgets the rows of one table, which are written.
  void clear(Entity entity) {
    Part part = part(entity);
    size -= part.rows.size();
    part.rows.clear();
    part.byId.clear();
  }

  public boolean isPurged() {
    return isPurged;
  }

  Iterable<Part> parts() {
    return parts.values();
  }

  /// Forgets everything, and keeps the room that it took.
  public void clear() {
    size = 0;
    isErasing = false;
    expiries.clear();
    closings.clear();
    isScrubbed = false;
    adoptedAtMs = 0;
    isPurged = false;
    isPurgeUnwritten = false;
    removals.clear();
    for (Part part : parts.values()) {
      if (part.rows.isEmpty()) continue;
      part.rows.clear();
      part.byId.clear();
    }
  }
}
