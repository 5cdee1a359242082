package io.skep.adapter.connector.job;

import io.skep.domain.engine.admin.document.Content;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentMetadata;
import io.skep.port.in.TenantScope;
import io.skep.port.in.document.DocumentException;
import io.skep.port.in.document.DocumentStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Documents with the ids `d1`, `d2` and so on.
final class MemoryDocuments implements DocumentStore {
  private final Map<String, Document> documents = new ConcurrentHashMap<>();
  private final Map<String, byte[]> contents = new ConcurrentHashMap<>();

  byte[] content(String id) {
    return contents.get(id);
  }

  @Override
  public Upload upload(String wanted, InputStream content) {
    String id = "d" + (contents.size() + 1);
    try {
      contents.put(id, content.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new Upload() {
      @Override
      public Document keep(DocumentMetadata given, TenantScope uploader) {
        String name = given.fileName().isEmpty() ? id : given.fileName();
        var metadata =
            new DocumentMetadata(
                given.contentType(), name, given.expiresAtMs(), "", 0, given.properties());
        var kept = new Content(id, contents.get(id).length, "hash");
        documents.put(id, new Document(id, kept, metadata, uploader.tenantIds(), List.of()));
        return documents.get(id);
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public Download open(String id, String contentHash, List<String> tenantIds) {
    Document document = documents.get(id);
    if (document == null || !document.isVisibleTo(tenantIds))
      throw new DocumentException(DocumentException.Reason.NOT_FOUND, "Expected document " + id);
    var pieces = List.of(contents.get(id)).iterator();
    return new Download() {
      @Override
      public Document document() {
        return document;
      }

      @Override
      public byte[] next() {
        return pieces.hasNext() ? pieces.next() : null;
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public Download open(Link link) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void delete(String id, List<String> tenantIds) {
    documents.remove(id);
  }

  @Override
  public Link link(String id, long spanMs, List<String> tenantIds) {
    return new Link(open(id, "", tenantIds).document().id(), spanMs, "hash", "signed");
  }
}
