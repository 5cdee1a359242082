package io.skep.adapter.history.store.copy;

import io.skep.adapter.history.store.Losses;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.engine.admin.history.Expiry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/// History rows of a removed partition, sent through the log of the partition that adopts them. The
/// format evolves by the rules of [RecordForm]. Tables and columns are identified by name.
///
/// @param origin the ID of the removed partition. It identifies a part of a batch operation: if an
///   ID is reused, the first partition was removed before the second was created
/// @param definitions the process definitions that the rows refer to
/// @param entries for the heir's [io.skep.adapter.history.store.ArchiveLedger]
/// @param losses what the removed partition's history lacks
public record RowTransfer(
    String origin,
    List<Definition> definitions,
    List<Item> items,
    List<Expiry.Erased> entries,
    List<Losses.Entry> losses) {
  /// The rows of the table of places for one process definition.
  ///
  /// @param number the definition's number in the removed partition, see [ElementDictionary]
  public record Definition(long key, long number, List<Item> places) {}

  /// A row, or a continuation of a row.
  ///
  /// @param isContinued whether a part of the row was sent before, because it has a long text or is
  ///   the root of a family
  /// @param cells the columns that have a value
  public record Item(String table, long id, boolean isContinued, List<Cell> cells) {}

  /// A value, or a piece of a text.
  ///
  /// @param offset the number of characters of the text in earlier pieces
  public record Cell(String column, boolean isText, long number, String text, int offset) {}

  /// Serializes and compresses the rows, which consist mostly of names.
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
