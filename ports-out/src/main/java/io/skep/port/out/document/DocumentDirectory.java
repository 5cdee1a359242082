package io.skep.port.out.document;

import io.skep.domain.engine.admin.document.Document;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The documents that releases up to 0.2 have stored in a local directory, one file for each. Other
/// processes may share the directory. Every call blocks on the disk.
public interface DocumentDirectory {

  /// The file of a document.
  ///
  /// @param id of its document
  /// @param changedAtMs epoch milliseconds
  record Entry(String id, long bytes, long changedAtMs) {}

  /// Whether a directory is configured. If not, there are no documents.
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

  /// Returns the key that signs links to these documents, in hexadecimal; empty if there is none.
  String linkKey() throws IOException;

  /// Like [#linkKey], but creates a key if there is none.
  String ensureLinkKey() throws IOException;
}
