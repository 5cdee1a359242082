package io.skep.adapter.history.store.copy;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/// Rows of a removed partition on their way through the log of the one that adopts them. Changes by
/// the rule of [RecordForm]. Tables and columns go by their names.
///
/// @param origin the id of the partition. A batch operation has no part on two partitions of one
///   id: the first was gone before the second came
/// @param definitions those that the rows refer to
public record RowTransfer(String origin, List<Definition> definitions, List<Item> items) {
  /// The rows of the table `place` for one process definition.
  ///
  /// @param number which the removed partition has given it, see [ElementDictionary]
  public record Definition(long key, long number, List<Item> places) {}

  /// A row, or more of one.
  ///
  /// @param isContinued whether a part of it has come before, as it has a long text or is the root
  ///   of a family
  /// @param cells the columns that have a value
  public record Item(String table, long id, boolean isContinued, List<Cell> cells) {}

  /// A value, or a piece of a text.
  ///
  /// @param offset how many characters of the text have come before these
  public record Cell(String column, boolean isText, long number, String text, int offset) {}

  /// Compressed: most of it are names.
  byte[] toBytes() throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DeflaterOutputStream(bytes)) {
      out.write(RecordForm.of(RowTransfer.class).toBytes(this));
    }
    return bytes.toByteArray();
  }

  /// Reads what [#toBytes] gives.
  public static RowTransfer read(byte[] bytes) {
    try (var in = new InflaterInputStream(new ByteArrayInputStream(bytes))) {
      return RecordForm.of(RowTransfer.class).read(new StateReader(in.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
