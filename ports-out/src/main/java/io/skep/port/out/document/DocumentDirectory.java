package io.skep.port.out.document;

import io.skep.domain.engine.admin.document.Document;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Documents in a directory of this process, a file for each, as logic versions up to 3 keep them.
/// Other processes may share it. Each call waits for the disk.
public interface DocumentDirectory {

  /// A document's bytes while the rest of it is not known yet. Gone once it is closed.
  interface Draft extends AutoCloseable {
    void append(byte[] bytes) throws IOException;

    /// Makes it a document, synced.
    ///
    /// @return false if there is a file for this id
    boolean keep(Document document) throws IOException;

    @Override
    void close();
  }

  /// A file.
  ///
  /// @param id of its document
  /// @param changedAtMs epoch milliseconds
  record Entry(String id, long bytes, long changedAtMs) {}

  /// Whether there is a directory. If not there are no documents, and none can be added.
  boolean isSet();

  /// All files, in no order.
  List<Entry> list() throws IOException;

  /// The document with its one origin, also if it has expired; `null` if there is no file.
  ///
  /// @throws DamagedContentException if the file does not say what it holds
  @Nullable Document find(String id) throws IOException;

  /// The content, unchecked.
  InputStream open(String id) throws IOException;

  /// Deletes a document's file for good, if it is there.
  void delete(String id) throws IOException;

  Draft draft() throws IOException;

  /// What links to these documents are signed with, in hexadecimal digits; empty if there is
  /// nothing.
  String linkKey() throws IOException;

  /// As [#linkKey], but makes one if there is none.
  String ensureLinkKey() throws IOException;
}
