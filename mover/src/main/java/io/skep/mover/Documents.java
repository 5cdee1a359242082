package io.skep.mover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.mover.http.Endpoint;
import io.skep.mover.http.Multipart;
import io.skep.mover.http.Refusal;
import io.skep.mover.source.DocumentReferences;
import io.skep.mover.source.Json;
import io.skep.mover.source.MoveException;
import io.skep.mover.source.Source;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// Brings the documents that an instance refers to, under the ids that they have. Any thread may
/// call.
final class Documents {
  private static final String STORE = "local";
  private static final List<String> METADATA =
      List.of("contentType", "fileName", "expiresAt", "processDefinitionId", "customProperties");

  private record Stored(String hash, int size) {}

  private final Source source;
  private final Endpoint api;
  private final boolean isDryRun;
  private final Map<String, Stored> stored = new ConcurrentHashMap<>();

  /// Each is whole in memory, several times over.
  private final Semaphore atOnce = new Semaphore(2);

  Documents(Source source, Endpoint api, boolean isDryRun) {
    this.source = source;
    this.api = api;
    this.isDryRun = isDryRun;
  }

  /// `null` if the source does not have it.
  static byte @Nullable [] content(Source source, JsonNode reference) {
    try (InputStream in = source.document(reference)) {
      return in == null ? null : in.readAllBytes();
    } catch (IOException e) {
      throw new MoveException(
          "Expected to read document '%s', but that failed: %s"
              .formatted(reference.path("documentId").asText(), e.getMessage()),
          e);
    }
  }

  void bring(Passage passage) {
    for (ObjectNode reference : DocumentReferences.within(passage.instance)) {
      String id = reference.path("documentId").asText();
      Stored here = stored.containsKey(id) ? stored.get(id) : store(id, reference);
      if (here == null) {
        passage.notes.lost(
            "", "The source does not give document '%s'; the reference stays".formatted(id));
        continue;
      }
      passage.notes.read("", "Document '%s' of %d bytes".formatted(id, here.size));
      reference.put("storeId", STORE).put("contentHash", here.hash);
      if (reference.get("metadata") instanceof ObjectNode metadata) metadata.put("size", here.size);
    }
  }

  private @Nullable Stored store(String id, ObjectNode reference) {
    atOnce.acquireUninterruptibly();
    try {
      byte[] content = content(source, reference);
      if (content == null) return null;
      var here = new Stored(hash(content), content.length);
      if (!isDryRun) upload(id, reference.path("metadata"), content, here.hash);
      stored.put(id, here);
      return here;
    } finally {
      atOnce.release();
    }
  }

  private void upload(String id, JsonNode given, byte[] content, String hash) {
    ObjectNode metadata = Json.object();
    for (String name : METADATA) if (given.hasNonNull(name)) metadata.set(name, given.get(name));
    try {
      new Multipart()
          .text("metadata", "application/json", metadata.toString())
          .file("file", given.path("fileName").asText(id), content)
          .post(api, "/documents?documentId=" + Endpoint.encoded(id));
    } catch (Refusal e) {
      if (e.status() != 409)
        throw new MoveException(
            "Expected to store document '%s', but: %s".formatted(id, e.detail()), e);
      if (!hash(api.bytes("/documents/" + Endpoint.encoded(id))).equals(hash))
        throw new MoveException(
            "Expected to store document '%s', but one with other content has that id here"
                .formatted(id),
            e);
    }
  }

  private static String hash(byte[] content) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Expected SHA-256, which every JVM has", e);
    }
  }
}
