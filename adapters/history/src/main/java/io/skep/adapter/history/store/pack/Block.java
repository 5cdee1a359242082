package io.skep.adapter.history.store.pack;

import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.domain.view.Entity;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A stored block: up to a few hundred ended families. It can be read only while the connection
/// that listed it is in use, see [Blocks]. Not thread-safe.
public final class Block implements Portion {
  private final Parts parts;
  private final Position position;
  private final EncodedBlock.Bounds bounds;
  private final Summary summary;
  private final @Nullable ValueFilter texts;
  private @Nullable ValueFilter keys;

  /// Where a block is.
  ///
  /// @param id its row in the file that it is read from
  /// @param isLive whether that is the live file
  /// @param segment the number of the segment that it belongs to, 0 if it belongs to none yet
  /// @param number its number within that segment
  record Position(long id, boolean isLive, long segment, long number) {}

  /// Reads a part of a block, or returns an empty array if it has no such part.
  @FunctionalInterface
  interface Parts {
    byte[] read(String name) throws SQLException;
  }

  /// Wraps a block that is not stored yet.
  static Block of(EncodedBlock block) {
    return new Block(
        name -> block.parts().getOrDefault(name, new byte[0]),
        new Position(0, true, 0, 0),
        block.bounds(),
        new Summary(block.summary()),
        new ValueFilter(block.textFilter()));
  }

  /// @param texts `null` if the filter has not been read with the block
  Block(
      Parts parts,
      Position position,
      EncodedBlock.Bounds bounds,
      Summary summary,
      @Nullable ValueFilter texts) {
    this.parts = parts;
    this.position = position;
    this.bounds = bounds;
    this.summary = summary;
    this.texts = texts;
  }

  Position position() {
    return position;
  }

  public EncodedBlock.Bounds bounds() {
    return bounds;
  }

  public Summary summary() {
    return summary;
  }

  @Override
  public List<Group> groups(Entity entity) {
    return summary.groups(entity);
  }

  @Override
  public boolean mayHaveText(long hash) {
    return texts == null || texts.mayContain(hash);
  }

  @Override
  public boolean mayHaveKey(long key) {
    if (keys == null) keys = new ValueFilter(part(EncodedBlock.KEY_FILTER));
    return keys.mayContain(key);
  }

  /// Gives access to the rows. The block does not keep them in memory.
  public BlockContent open() {
    return new BlockContent(this);
  }

  byte[] part(String name) {
    try {
      return parts.read(name);
    } catch (SQLException e) {
      throw new UncheckedSqlException(e);
    }
  }
}
