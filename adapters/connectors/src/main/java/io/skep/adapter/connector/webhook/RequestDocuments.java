package io.skep.adapter.connector.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.skep.adapter.connector.core.Documents;
import io.skep.adapter.connector.core.Trees;
import io.skep.port.in.document.DocumentException;
import java.io.ByteArrayInputStream;
import java.util.function.Consumer;

/// The parts of one request as documents of the webhook's tenant.
final class RequestDocuments {
  private final Documents store;
  private final WebhookRequest request;
  private final String tenantId;
  private final ArrayNode references = Trees.MAPPER.createArrayNode();

  RequestDocuments(Documents store, WebhookRequest request, String tenantId) {
    this.store = store;
    this.request = request;
    this.tenantId = tenantId;
  }

  /// The references for a webhook, in the order of the parts. Stores them when they are first used.
  ///
  /// @throws io.skep.http.Problem if one is not kept
  ArrayNode of(Webhook webhook) {
    if (!webhook.usesDocuments()) return Trees.MAPPER.createArrayNode();
    try {
      while (references.size() < request.parts().size()) {
        Multipart.Part part = request.parts().get(references.size());
        String type =
            part.contentType().isEmpty() && !part.isFile() ? "text/plain" : part.contentType();
        String name = part.fileName().isEmpty() ? part.name() : part.fileName();
        references.add(store.keep(new ByteArrayInputStream(part.content()), type, name, tenantId));
      }
      return references;
    } catch (DocumentException e) {
      throw Replies.of(e);
    }
  }

  /// Deletes what was stored, since no message or instance refers to it.
  ///
  /// @param complaints receives a message for each document that cannot be deleted
  void discard(Consumer<String> complaints) {
    discard(references, complaints);
    references.removeAll();
  }

  /// Deletes other documents of the request's tenant.
  void discard(Iterable<JsonNode> unused, Consumer<String> complaints) {
    for (JsonNode reference : unused) {
      try {
        store.delete(reference, tenantId);
      } catch (DocumentException e) {
        complaints.accept(
            "Expected to delete the unused document %s of a request, but: %s"
                .formatted(reference.path("documentId").asText(), e.getMessage()));
      }
    }
  }
}
