package io.skep.domain.search;

import static java.util.Objects.requireNonNull;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Hit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The binary encoding of query results between members. Fields are encoded by name: the reader
/// skips unknown fields, and sets missing ones to `null`.
public final class ResultForm {
  /// For what stands around a hit and at the end.
  private static final int ROOM_BYTES = 16;

  private ResultForm() {}

  /// Writes hits as long as there is room, one at least, and says whether some were left out.
  ///
  /// @param maxBytes that it may take, unless a single hit is larger
  public static byte[] write(Search search, Hits hits, int maxBytes) {
    return write(search, LocalResult.whole(hits), maxBytes);
  }

  /// The same, followed by what is left to the archive.
  public static byte[] write(Search search, LocalResult<Hits> result, int maxBytes) {
    Hits hits = result.found();
    StateWriter rest = rest(result);
    var out = new StateWriter();
    out.writeInt(search.entity().fields().size());
    for (Field field : search.entity().fields()) out.writeText(field.name());
    out.writeLong(hits.total()).writeBoolean(hits.isTotalOpen());
    // What is next to the cursor comes first, for it must not be left out.
    boolean isBackwards = search.page().before() != null;
    out.writeBoolean(isBackwards);
    int count = 0;
    var one = new StateWriter();
    for (Hit hit : isBackwards ? hits.hits().reversed() : hits.hits()) {
      one.clear();
      one.writeLong(hit.id());
      for (Object value : hit.values()) ValueForm.write(value, one);
      if (count > 0 && out.size() + one.size() + rest.size() + ROOM_BYTES > maxBytes) break;
      out.writeBoolean(true).writeBytes(one.toBytes());
      count++;
    }
    out.writeBoolean(false).writeBoolean(hits.isCut() || count < hits.hits().size());
    return out.append(rest).toBytes();
  }

  private static StateWriter rest(LocalResult<?> result) {
    var out = new StateWriter();
    if (result.rest() != null) ShareForm.write(result.rest(), out);
    return out;
  }

  private static <T> LocalResult<T> withRest(T found, StateReader in) {
    return new LocalResult<>(found, in.atEnd() ? null : ShareForm.read(in));
  }

  /// Reads the hits of a search.
  ///
  /// @throws CorruptStateException if it is something else
  public static Hits readHits(Entity entity, byte[] bytes) {
    return readLocalHits(entity, bytes).found();
  }

  /// The same with what is left to the archive.
  public static LocalResult<Hits> readLocalHits(Entity entity, byte[] bytes) {
    var in = StateReader.ofPeer(bytes);
    var fields = new Field[in.readCount()];
    for (int i = 0; i < fields.length; i++) fields[i] = known(entity, in.readText());
    long total = in.readLong();
    boolean isTotalOpen = in.readBoolean();
    boolean isBackwards = in.readBoolean();
    List<Hit> hits = new ArrayList<>();
    while (in.readBoolean()) hits.add(hit(entity, fields, StateReader.ofPeer(in.readBytes())));
    if (isBackwards) Collections.reverse(hits);
    return withRest(new Hits(hits, total, isTotalOpen, in.readBoolean()), in);
  }

  private static @Nullable Field known(Entity entity, String name) {
    for (Field field : entity.fields()) if (field.name().equals(name)) return field;
    return null;
  }

  private static Hit hit(Entity entity, Field[] fields, StateReader in) {
    long id = in.readLong();
    var values = new Object[entity.fields().size()];
    for (Field field : fields) {
      Object value = ValueForm.read(in);
      if (field == null) continue;
      if (!field.type().has(value)) {
        throw new CorruptStateException(
            "Expected a value of '%s', but it is a %s"
                .formatted(field, requireNonNull(value).getClass().getSimpleName()));
      }
      values[field.index()] = value;
    }
    for (Field field : entity.fields())
      if (field.type() == FieldType.TEXTS && values[field.index()] == null)
        values[field.index()] = List.of();
    return new Hit(id, Arrays.asList(values));
  }

  public static byte[] write(List<Tally.Group> groups) {
    return write(LocalResult.whole(groups));
  }

  /// Writes groups, followed by what is left to the archive.
  public static byte[] write(LocalResult<List<Tally.Group>> result) {
    List<Tally.Group> groups = result.found();
    var out = new StateWriter();
    out.writeInt(groups.size());
    for (Tally.Group group : groups) {
      ValueForm.writeAll(group.values(), out);
      out.writeLong(group.count());
    }
    return out.append(rest(result)).toBytes();
  }

  /// Reads the groups of a [Tally].
  ///
  /// @throws CorruptStateException if it is something else
  public static List<Tally.Group> readGroups(byte[] bytes) {
    return readLocalGroups(bytes).found();
  }

  /// The same with what is left to the archive.
  public static LocalResult<List<Tally.Group>> readLocalGroups(byte[] bytes) {
    var in = StateReader.ofPeer(bytes);
    var groups = new Tally.Group[in.readCount()];
    for (int i = 0; i < groups.length; i++)
      groups[i] = new Tally.Group(ValueForm.readAll(in), in.readLong());
    return withRest(List.of(groups), in);
  }
}
