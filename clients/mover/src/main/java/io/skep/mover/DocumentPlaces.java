package io.skep.mover;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.Multipart;
import io.skep.api.Refusal;
import io.skep.api.model.DocumentMetadata;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/// Stores documents at the target, each for one tenant. Any thread may call.
///
/// All tenants share one set of ids. If another tenant has the id, the document is stored under one
/// that is derived from its id and its tenant, so that a repeated import finds it again.
final class DocumentPlaces {
  private static final List<String> METADATA =
      List.of("contentType", "fileName", "expiresAt", "processDefinitionId", "customProperties");

  /// Leaves room for the suffix within the 200 characters of an id.
  private static final int MAX_KEPT_ID_LENGTH = 180;

  /// A tenant that has no documents, and so reads only those of all tenants.
  private static final String STRANGER = "skep-import.no-such-tenant";

  private final Endpoint api;
  private final boolean isDryRun;
  private final SortedSet<String> shared = new ConcurrentSkipListSet<>();

  /// The tenants that would get the ids in a dry run, by id.
  private final Map<String, String> reserved = new ConcurrentHashMap<>();

  DocumentPlaces(Endpoint api, boolean isDryRun) {
    this.api = api;
    this.isDryRun = isDryRun;
  }

  /// Stores a document, unless the tenant has it already.
  ///
  /// @param metadata as its reference has them
  /// @return its id at the target
  /// @throws ClientException if the tenant has other content under the id, or the target refuses it
  String store(String id, String tenantId, DocumentMetadata metadata, byte[] content) {
    String hash = hash(content);
    String copyId = copyId(id, tenantId);
    try {
      // The copy comes first: the other tenant may have freed the id since an earlier run.
      if (has(copyId, tenantId, hash)) return copyId;
      for (String each : List.of(id, copyId)) {
        if (isDryRun ? reserve(each, tenantId) : upload(each, tenantId, metadata, content))
          return each;
        if (!has(each, tenantId, hash)) continue;
        if (isOfAllTenants(each)) shared.add(each);
        return each;
      }
    } catch (Refusal e) {
      throw new ClientException(
          "Expected to store document '%s', but: %s".formatted(id, e.detail()), e);
    }
    throw new ClientException(
        "Expected to store document '%s' for tenant '%s', but that id and '%s' are taken by documents that you cannot read in that tenant"
            .formatted(id, tenantId, copyId));
  }

  /// The ids of documents that were at the target already, and that all tenants can read.
  List<String> sharedByAll() {
    return List.copyOf(shared);
  }

  private static String copyId(String id, String tenantId) {
    String suffix = hash((tenantId + "/" + id).getBytes(UTF_8)).substring(0, 12);
    return id.substring(0, Math.min(id.length(), MAX_KEPT_ID_LENGTH)) + "-" + suffix;
  }

  /// @return false if the id is taken
  private boolean upload(String id, String tenantId, DocumentMetadata given, byte[] content) {
    ObjectNode metadata = Json.object();
    if (given.json() instanceof ObjectNode all) metadata.setAll(all);
    metadata.retain(METADATA).removeNulls();
    metadata.put("tenantId", tenantId);
    try {
      api.send(
          new Multipart()
              .text("metadata", "application/json", metadata.toString())
              .file("file", given.hasFileName() ? given.fileName() : id, content)
              .postTo("/documents?documentId=" + Endpoint.encoded(id)));
      return true;
    } catch (Refusal e) {
      if (e.status() == 409) return false;
      throw e;
    }
  }

  /// @return false if the id is taken, as far as the caller can see
  private boolean reserve(String id, String tenantId) {
    return read(id, "") == null && reserved.computeIfAbsent(id, _ -> tenantId).equals(tenantId);
  }

  /// @throws ClientException if the tenant has other content under the id
  private boolean has(String id, String tenantId, String hash) {
    byte[] content = read(id, tenantId);
    if (content == null || hash(content).equals(hash)) return content != null;
    throw new ClientException(
        "Expected to store document '%s', but a document with different content already has that ID"
            .formatted(id));
  }

  private boolean isOfAllTenants(String id) {
    try {
      return read(id, STRANGER) != null;
    } catch (Refusal e) {
      // Multi-tenancy is off.
      if (e.status() == 400) return false;
      throw e;
    }
  }

  /// `null` if the tenant has no such document, or the caller may not read it.
  ///
  /// @param tenantId empty for any of the caller's
  private byte @Nullable [] read(String id, String tenantId) {
    try {
      return api.bytes(path(id, tenantId));
    } catch (Refusal e) {
      if (e.status() == 404 || e.status() == 403) return null;
      throw e;
    }
  }

  private static String path(String id, String tenantId) {
    String query = tenantId.isEmpty() ? "" : "?tenantId=" + Endpoint.encoded(tenantId);
    return "/documents/" + Endpoint.encoded(id) + query;
  }

  /// SHA-256, in hexadecimal digits.
  static String hash(byte[] content) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Expected SHA-256, which every JVM has", e);
    }
  }
}
