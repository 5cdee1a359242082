package io.skep.adapter.connector.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.Documents;
import io.skep.domain.engine.admin.document.Document;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.apache.hc.client5.http.entity.mime.AbstractContentBody;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.io.entity.AbstractHttpEntity;

/// A body that streams a document, and reads it again each time it is sent.
final class DocumentBody extends AbstractContentBody {
  private final Documents documents;
  private final JsonNode reference;
  private final String tenantId;
  private final Document document;

  private DocumentBody(
      Documents documents, JsonNode reference, String tenantId, Document document) {
    super(RequestBodies.typeOf(document.metadata().contentType(), ContentType.DEFAULT_BINARY));
    this.documents = documents;
    this.reference = reference;
    this.tenantId = tenantId;
    this.document = document;
  }

  /// Fails before anything is called if there is no such document.
  static DocumentBody of(Documents documents, JsonNode reference, String tenantId) {
    try (var download = documents.open(reference, tenantId)) {
      return new DocumentBody(documents, reference, tenantId, download.document());
    }
  }

  @Override
  public String getFilename() {
    return RequestBodies.oneLine(document.metadata().fileName());
  }

  @Override
  public long getContentLength() {
    return document.content().size();
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    try (var download = documents.open(reference, tenantId)) {
      for (byte[] piece = download.next(); piece != null; piece = download.next()) out.write(piece);
    }
  }

  /// As the whole body of a request.
  HttpEntity entity() {
    return new AbstractHttpEntity(getContentType(), null) {
      @Override
      public long getContentLength() {
        return DocumentBody.this.getContentLength();
      }

      @Override
      public void writeTo(OutputStream out) throws IOException {
        DocumentBody.this.writeTo(out);
      }

      @Override
      public InputStream getContent() {
        throw new UnsupportedOperationException("Expected the body of a request to be written");
      }

      @Override
      public boolean isRepeatable() {
        return true;
      }

      @Override
      public boolean isStreaming() {
        return false;
      }

      @Override
      public void close() {}
    };
  }
}
