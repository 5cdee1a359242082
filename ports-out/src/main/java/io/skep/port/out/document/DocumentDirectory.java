package io.skep.port.out.document;

import io.skep.domain.engine.admin.document.Document;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Stores documents in a local directory, one file for each, as logic versions up to 3 do. Other
/// processes may share the directory. Every call blocks on the disk.
public interface DocumentDirectory {

  /// A document's bytes while its metadata is not known yet. Closing discards an unfinished draft.
  interface Draft extends AutoCloseable {
    void append(byte[] bytes) throws IOException;

    /// Turns the draft into a document, and syncs it.
    ///
    /// @return `false` if a file for this ID already exists
    boolean keep(Document document) throws IOException;

    @Override
    void close();
  }

  /// The file of a document.
  ///
  /// @param id of its document
  /// @param changedAtMs epoch milliseconds
  record Entry(String id, long bytes, long changedAtMs) {}

  /// Whether a directory is configured. If not, there are no documents, and none can be added.
  boolean isSet();

  /// All files, in no order.
  List<Entry> list() throws IOException;

  /// Reads a document with its single origin, even if it has expired; `null` if it has no file.
  ///
  /// @throws DamagedContentException if the file's description of the document is unreadable
  @Nullable Document find(String id) throws IOException;

  /// Opens a document's content without verifying it.
  InputStream open(String id) throws IOException;

  /// Deletes a document's file permanently, if it exists.
  void delete(String id) throws IOException;

  Draft draft() throws IOException;

  /// Returns the key that signs links to these documents, in hexadecimal; empty if there is none.
  String linkKey() throws IOException;

  /// Like [#linkKey], but creates a key if there is none.
  String ensureLinkKey() throws IOException;
}
