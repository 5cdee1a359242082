package io.skep.adapter.connector.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentMetadata;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.document.DocumentException;
import io.skep.port.in.document.DocumentStore;
import java.io.InputStream;

/// Keeps and opens documents for one tenant at a time. Each call waits for brokers and disks.
public final class Documents {
  private static final String KIND = "camunda.document.type";
  private static final String UNKNOWN_TYPE = "application/octet-stream";

  private final DocumentStore store;
  private final Cluster cluster;

  public Documents(DocumentStore store, Cluster cluster) {
    this.store = store;
    this.cluster = cluster;
  }

  /// Whether a value refers to a document of the cluster.
  public static boolean isReference(JsonNode value) {
    return value.path(KIND).asText().equals("camunda") && value.path("documentId").isTextual();
  }

  /// Keeps bytes up to the end of a stream, which stays open.
  ///
  /// @param contentType one that no header could have counts as unknown, as does an empty one
  /// @param fileName empty for the document's id
  /// @return the reference, as Camunda's connectors give it
  /// @throws DocumentException if it was not kept
  public ObjectNode keep(
      InputStream content, String contentType, String fileName, String tenantId) {
    String type = contentType.matches("[!-~][ -~]*") ? contentType : UNKNOWN_TYPE;
    var metadata =
        new DocumentMetadata(type, fileName, DocumentMetadata.NEVER, "", 0, JsonObject.empty());
    return keep(content, metadata, tenantId);
  }

  /// The same with all metadata, such as an expiry time.
  ///
  /// @throws DocumentException if it was not kept
  public ObjectNode keep(InputStream content, DocumentMetadata metadata, String tenantId) {
    try (var upload = store.upload("", content)) {
      return reference(upload.keep(metadata, cluster.scopeOf(tenantId)));
    }
  }

  /// Opens what a reference names, for the caller to close.
  ///
  /// @throws DocumentException also if it is another tenant's
  public DocumentStore.Download open(JsonNode reference, String tenantId) {
    return store.open(
        reference.path("documentId").asText(),
        reference.path("contentHash").asText(""),
        cluster.scopeOf(tenantId).tenantIds());
  }

  /// Creates a download link, and returns its path and query at any gateway's REST port.
  ///
  /// @param lifetimeMs 1 or more
  /// @throws DocumentException also if it is another tenant's
  public String link(JsonNode reference, long lifetimeMs, String tenantId) {
    String id = reference.path("documentId").asText();
    DocumentStore.Link link = store.link(id, lifetimeMs, cluster.scopeOf(tenantId).tenantIds());
    return "/documents/%s?expires=%d%s&signature=%s"
        .formatted(
            link.documentId(),
            link.expiresAtMs(),
            link.contentHash().isEmpty() ? "" : "&contentHash=" + link.contentHash(),
            link.signature());
  }

  /// Deletes what a reference names.
  ///
  /// @throws DocumentException also if it is another tenant's
  public void delete(JsonNode reference, String tenantId) {
    store.delete(reference.path("documentId").asText(), cluster.scopeOf(tenantId).tenantIds());
  }

  private static ObjectNode reference(Document document) {
    DocumentMetadata metadata = document.metadata();
    ObjectNode reference =
        Trees.object()
            .put(KIND, "camunda")
            .put("storeId", "local")
            .put("documentId", document.id())
            .put("contentHash", document.content().hash());
    reference
        .putObject("metadata")
        .put("contentType", metadata.contentType())
        .put("fileName", metadata.fileName())
        .put("size", document.content().size());
    return reference;
  }
}
