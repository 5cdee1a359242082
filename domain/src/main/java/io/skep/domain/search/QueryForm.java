package io.skep.domain.search;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.Numbered;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The binary encoding of queries between members. Entities and fields are encoded by name, so that
/// members of different versions understand each other if both know the names.
public final class QueryForm {
  private static final int SEARCH = 1;
  private static final int TALLY = 2;
  private static final int CANCEL = 3;

  /// A kind of its own, so that former versions refuse it rather than count without the bins.
  private static final int HISTOGRAM = 4;

  /// Stands before a query with [Reach.Archive], so that former versions reject it.
  private static final int ARCHIVE = 5;

  private static final int DATE_BINS = 1;
  private static final int DURATION_BINS = 2;
  private static final int EXTREME_BINS = 3;

  private static final int ALL = 1;
  private static final int ANY = 2;
  private static final int COMPARE = 3;
  private static final int RELATED = 4;
  private static final int UNRELATED = 5;
  private static final int MEMBER = 6;

  /// Deeper than any filter that the API takes.
  private static final int MAX_DEPTH = 50;

  private QueryForm() {}

  /// A query that cannot be cancelled.
  public static byte[] write(Query query) {
    return write(new QueryMessage.Run(query, 0, 0));
  }

  public static byte[] write(QueryMessage message) {
    var out = new StateWriter();
    switch (message) {
      case QueryMessage.Run(Query query, long id, long timeoutMs, Reach reach) -> {
        if (reach instanceof Reach.Archive(List<ArchiveShare> shares, boolean isCounted)) {
          out.writeByte(ARCHIVE).writeBoolean(isCounted).writeInt(shares.size());
          for (ArchiveShare share : shares) ShareForm.write(share, out);
        }
        write(query, out);
        // Earlier versions ignore trailing bytes.
        boolean isLocal = reach instanceof Reach.Local;
        if (id != 0 || timeoutMs != 0 || isLocal) out.writeLong(id).writeLong(timeoutMs);
        if (isLocal) out.writeBoolean(true);
      }
      case QueryMessage.Cancel(long id) -> out.writeByte(CANCEL).writeLong(id);
    }
    return out.toBytes();
  }

  private static void write(Query query, StateWriter out) {
    switch (query) {
      case Search search -> {
        out.writeByte(SEARCH).writeText(search.entity().path());
        write(search.condition(), out);
        out.writeInt(search.orders().size());
        for (Order order : search.orders())
          out.writeText(order.field().name()).writeBoolean(order.isDescending());
        out.writeInt(search.page().limit()).writeInt(search.page().from());
        write(search.page().after(), out);
        write(search.page().before(), out);
        out.writeBoolean(search.whole());
      }
      case Tally tally -> {
        out.writeByte(tally.bins() == null ? TALLY : HISTOGRAM).writeText(tally.entity().path());
        write(tally.condition(), out);
        out.writeInt(tally.by().size());
        for (Field field : tally.by()) out.writeText(field.name());
        out.writeText(tally.distinct() == null ? "" : tally.distinct().name());
        if (tally.bins() != null) write(tally.bins(), out);
      }
    }
  }

  /// Reads a query from its bytes.
  ///
  /// @throws CorruptStateException if it is something else, or a newer version has written it
  public static Query read(byte[] bytes) {
    var in = StateReader.ofPeer(bytes);
    return query(in.readByte(), in);
  }

  /// Reads a query message from its bytes.
  ///
  /// @throws CorruptStateException if it is something else, or a newer version has written it
  public static QueryMessage readMessage(byte[] bytes) {
    var in = StateReader.ofPeer(bytes);
    int kind = in.readByte();
    if (kind == CANCEL) return new QueryMessage.Cancel(in.readLong());
    Reach reach = kind == ARCHIVE ? archive(in) : Reach.WHOLE;
    Query query = query(kind == ARCHIVE ? in.readByte() : kind, in);
    if (in.atEnd()) return new QueryMessage.Run(query, 0, 0, reach);
    long id = in.readLong();
    long timeoutMs = in.readLong();
    boolean isLocal = !in.atEnd() && in.readBoolean();
    return new QueryMessage.Run(query, id, timeoutMs, isLocal ? Reach.LOCAL : reach);
  }

  private static Reach archive(StateReader in) {
    boolean isCounted = in.readBoolean();
    var shares = new ArchiveShare[in.readCount()];
    if (shares.length == 0)
      throw new CorruptStateException("Expected archived partitions, but there are none");
    for (int i = 0; i < shares.length; i++) shares[i] = ShareForm.read(in);
    return new Reach.Archive(List.of(shares), isCounted);
  }

  private static Query query(int kind, StateReader in) {
    Entity entity = entity(in);
    Condition condition = condition(entity, in, 0);
    if (kind == TALLY || kind == HISTOGRAM) {
      List<Field> by = new ArrayList<>();
      for (int i = in.readCount(); i > 0; i--) by.add(field(entity, in.readText()));
      String distinct = in.readText();
      if (kind == HISTOGRAM) return Tally.histogram(entity, condition, by, bins(entity, in));
      return new Tally(entity, condition, by, distinct.isEmpty() ? null : field(entity, distinct));
    }
    if (kind != SEARCH)
      throw new CorruptStateException("Expected a search or a tally, but it is " + kind);
    List<Order> orders = new ArrayList<>();
    for (int i = in.readCount(); i > 0; i--)
      orders.add(new Order(field(entity, in.readText()), in.readBoolean()));
    var page = new Page(in.readInt(), in.readInt(), cursor(in), cursor(in));
    return new Search(entity, condition, orders, page, in.readBoolean());
  }

  // ---- conditions

  private static void write(Condition condition, StateWriter out) {
    switch (condition) {
      case Condition.All(var all) -> writeAll(ALL, all, out);
      case Condition.Any(var any) -> writeAll(ANY, any, out);
      case Condition.Compare(var field, var operator, var values) -> {
        out.writeByte(COMPARE).writeText(field.name()).writeByte(operator.number());
        ValueForm.writeAll(values, out);
      }
      case Condition.Member(var compare, var path) -> {
        out.writeByte(MEMBER).writeInt(path.size());
        path.forEach(out::writeText);
        write(compare, out);
      }
      case Condition.Related related -> write(RELATED, related, out);
      case Condition.Unrelated(var related) -> write(UNRELATED, related, out);
    }
  }

  private static void writeAll(int kind, List<Condition> conditions, StateWriter out) {
    out.writeByte(kind).writeInt(conditions.size());
    for (Condition each : conditions) write(each, out);
  }

  private static void write(int kind, Condition.Related related, StateWriter out) {
    out.writeByte(kind).writeText(related.entity().path());
    out.writeText(related.theirs().name()).writeText(related.ours().name());
    write(related.condition(), out);
  }

  private static Condition condition(Entity entity, StateReader in, int depth) {
    if (depth > MAX_DEPTH)
      throw new CorruptStateException("Expected conditions within %d others".formatted(MAX_DEPTH));
    int kind = in.readByte();
    return switch (kind) {
      case ALL -> new Condition.All(conditions(entity, in, depth));
      case ANY -> new Condition.Any(conditions(entity, in, depth));
      case COMPARE ->
          new Condition.Compare(
              field(entity, in.readText()),
              Numbered.of(in.readByte(), Operator.values()),
              ValueForm.readAll(in));
      case MEMBER -> member(entity, in, depth);
      case RELATED -> related(entity, in, depth);
      case UNRELATED -> new Condition.Unrelated(related(entity, in, depth));
      default -> throw new CorruptStateException("Expected a condition, but it is " + kind);
    };
  }

  private static List<Condition> conditions(Entity entity, StateReader in, int depth) {
    var conditions = new Condition[in.readCount()];
    for (int i = 0; i < conditions.length; i++) conditions[i] = condition(entity, in, depth + 1);
    return List.of(conditions);
  }

  private static Condition member(Entity entity, StateReader in, int depth) {
    var path = new ArrayList<String>();
    for (int i = in.readCount(); i > 0; i--) path.add(in.readText());
    if (condition(entity, in, depth + 1) instanceof Condition.Compare compare)
      return new Condition.Member(compare, List.copyOf(path));
    throw new CorruptStateException("Expected a comparison of a member, but it is none");
  }

  private static Condition.Related related(Entity entity, StateReader in, int depth) {
    Entity other = entity(in);
    Field theirs = field(other, in.readText());
    Field ours = field(entity, in.readText());
    return new Condition.Related(other, theirs, ours, condition(other, in, depth + 1));
  }

  // ---- parts

  private static void write(Bins bins, StateWriter out) {
    switch (bins) {
      case Bins.OfDate(Field date, long fromMs, long widthMs) ->
          out.writeByte(DATE_BINS).writeText(date.name()).writeLong(fromMs).writeLong(widthMs);
      case Bins.OfExtreme(Field date, boolean isLatest) ->
          out.writeByte(EXTREME_BINS).writeText(date.name()).writeBoolean(isLatest);
      case Bins.OfDuration(Field start, Field end) ->
          out.writeByte(DURATION_BINS).writeText(start.name()).writeText(end.name());
    }
  }

  private static Bins bins(Entity entity, StateReader in) {
    int kind = in.readByte();
    Field first = field(entity, in.readText());
    if (kind == DURATION_BINS) return new Bins.OfDuration(first, field(entity, in.readText()));
    if (kind == EXTREME_BINS) return new Bins.OfExtreme(first, in.readBoolean());
    if (kind != DATE_BINS) throw new CorruptStateException("Expected bins, but it is " + kind);
    try {
      return new Bins.OfDate(first, in.readLong(), in.readLong());
    } catch (IllegalArgumentException e) {
      throw new CorruptStateException(e.getMessage());
    }
  }

  private static void write(@Nullable Cursor cursor, StateWriter out) {
    out.writeBoolean(cursor != null);
    if (cursor == null) return;
    ValueForm.writeAll(cursor.values(), out);
    out.writeLong(cursor.id());
  }

  private static @Nullable Cursor cursor(StateReader in) {
    return in.readBoolean() ? new Cursor(ValueForm.readAll(in), in.readLong()) : null;
  }

  private static Entity entity(StateReader in) {
    String path = in.readText();
    for (Entity entity : Entity.values()) if (entity.path().equals(path)) return entity;
    throw new CorruptStateException(
        "Expected something that this version can search for, but it is '%s'".formatted(path));
  }

  private static Field field(Entity entity, String name) {
    try {
      return entity.field(name);
    } catch (IllegalArgumentException e) {
      throw new CorruptStateException(e.getMessage());
    }
  }
}
