package io.skep.gateway.document;

import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.Documents;
import io.skep.port.in.document.DocumentException;
import io.skep.port.in.document.DocumentException.Reason;
import io.skep.port.out.document.DocumentDirectory;
import java.io.IOException;

/// An upload while some broker is too old for documents. It goes into this process's directory,
/// where older gateways that share it find it, and is imported after the upgrade.
final class DirectoryUpload implements ContentSink {
  private final DocumentDirectory.Draft draft;
  private final long roomBytes;

  DirectoryUpload(DocumentDirectory directory, long maxBytes) throws IOException {
    if (!directory.isSet()) {
      throw new DocumentException(
          Reason.UNAVAILABLE,
          "Expected all brokers to run this version of Skep before a document is uploaded here, but some run an older one or have not reported their version: upgrade them, then try again");
    }
    roomBytes =
        maxBytes - directory.list().stream().mapToLong(DocumentDirectory.Entry::bytes).sum();
    draft = directory.draft();
  }

  @Override
  public String name() {
    return "";
  }

  @Override
  public long roomBytes() {
    return roomBytes;
  }

  @Override
  public void write(long offset, byte[] piece, String hash) throws IOException {
    draft.append(piece);
  }

  @Override
  public void keep(Document document) throws IOException {
    if (!draft.keep(document))
      throw new DocumentException(Reason.ALREADY_EXISTS, Documents.exists(document.id()));
  }

  @Override
  public void close() {
    draft.close();
  }
}
