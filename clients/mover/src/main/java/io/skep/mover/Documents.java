package io.skep.mover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.model.DocumentReference;
import io.skep.mover.source.DocumentReferences;
import io.skep.mover.source.Notes;
import io.skep.mover.source.Source;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// Brings the documents that an instance or a buffered message refers to, and gives them to its
/// tenant. Any thread may call.
final class Documents {
  private static final String STORE = "local";
  private static final int MAX_NAMED = 20;

  /// A document as one tenant of the source refers to it.
  record Use(String tenantId, String documentId) {}

  private record Stored(String id, String hash, int size) {}

  private final Source source;
  private final Target target;
  private final DocumentPlaces places;
  private final Map<Use, Stored> stored = new ConcurrentHashMap<>();

  /// Each is whole in memory, several times over.
  private final Semaphore atOnce = new Semaphore(2);

  Documents(Source source, Target target, boolean isDryRun) {
    this.source = source;
    this.target = target;
    places = new DocumentPlaces(target.api(), isDryRun);
  }

  /// `null` if the source does not have it for that tenant.
  static byte @Nullable [] content(Source source, JsonNode reference, String tenantId) {
    try (InputStream in = source.document(reference, tenantId)) {
      return in == null ? null : in.readAllBytes();
    } catch (IOException e) {
      throw new ClientException(
          "Expected to read document '%s', but that failed: %s"
              .formatted(DocumentReferences.id(reference), e.getMessage()),
          e);
    }
  }

  /// Stores the documents that a value refers to, and updates the references in it.
  ///
  /// @param tenantId of the value, at the source
  /// @throws ClientException if one cannot be stored for that tenant
  void bring(JsonNode value, String tenantId, Notes notes) {
    for (ObjectNode reference : DocumentReferences.within(value)) {
      String id = DocumentReferences.id(reference);
      var use = new Use(tenantId, id);
      Stored here = stored.containsKey(use) ? stored.get(use) : store(use, reference);
      if (here == null) {
        notes.lost(
            "", "The source does not provide document '%s'; the reference is kept".formatted(id));
        continue;
      }
      notes.read("", "Document '%s' of %d bytes".formatted(id, here.size));
      if (!here.id.equals(id))
        notes.workedOut(
            "",
            "Document '%s' has the ID '%s' here, because another tenant uses its original ID"
                .formatted(id, here.id));
      reference.put("documentId", here.id).put("storeId", STORE).put("contentHash", here.hash);
      if (new DocumentReference(reference).metadata().json() instanceof ObjectNode metadata)
        metadata.put("size", here.size);
    }
  }

  /// Sentences for the summary.
  List<String> warnings() {
    List<String> ids = places.sharedByAll();
    if (ids.isEmpty()) return List.of();
    return List.of(
        "Documents that were here already and that all tenants can read: %d (%s%s). To restrict them to the tenants of their instances, delete them here and repeat the import"
            .formatted(
                ids.size(),
                String.join(", ", ids.subList(0, Math.min(ids.size(), MAX_NAMED))),
                ids.size() > MAX_NAMED ? ", ..." : ""));
  }

  private @Nullable Stored store(Use use, ObjectNode reference) {
    atOnce.acquireUninterruptibly();
    try {
      byte[] content = content(source, reference, use.tenantId);
      if (content == null) return null;
      String tenantId = target.tenant(use.tenantId);
      String id =
          places.store(
              use.documentId, tenantId, new DocumentReference(reference).metadata(), content);
      var here = new Stored(id, DocumentPlaces.hash(content), content.length);
      stored.put(use, here);
      return here;
    } finally {
      atOnce.release();
    }
  }
}
