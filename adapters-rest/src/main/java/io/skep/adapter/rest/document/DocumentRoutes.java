package io.skep.adapter.rest.document;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.rest.RestSettings;
import io.skep.adapter.rest.http.Client;
import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.JsonWriter;
import io.skep.adapter.rest.http.Part;
import io.skep.adapter.rest.http.Permission;
import io.skep.adapter.rest.http.Problem;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.Response;
import io.skep.adapter.rest.http.RouteTable;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URLEncoder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/// Keeps files for processes, which carry no more than a reference.
public final class DocumentRoutes implements RouteTable.Source {
  private static final long LINK_MS = 3_600_000;

  /// The year 9999: what comes later has no place in ISO 8601.
  private static final long LATEST_MS = 253_402_300_799_999L;

  private static final String LINKS = "/documents/";

  private final DocumentSettings settings;
  private final String scheme;
  private final DocumentFiles files;
  private final DocumentLinks links;

  /// What waits for the disk.
  @FunctionalInterface
  private interface Work {
    Response run(Request request) throws IOException;
  }

  @Inject
  DocumentRoutes(RestSettings rest) {
    settings = rest.documents();
    scheme = rest.credentials() == null ? "http://" : "https://";
    files = new DocumentFiles(settings, System::currentTimeMillis);
    links = settings.directory() == null ? null : new DocumentLinks(settings.directory());
  }

  @Override
  public void addTo(RouteTable table) {
    String one = "/v2/documents/{documentId}";
    table
        .requiring(Permission.WORK)
        .post("/v2/documents", handler(this::create))
        .post("/v2/documents/batch", handler(this::createMany))
        .delete(one, handler(this::delete))
        .post(one + "/links", handler(this::link))
        .requiring(Permission.LOOK_OR_WORK)
        .get(one, handler(this::content))
        // The signature says that it may be read.
        .requiring(Permission.OPEN)
        .get(LINKS + "{documentId}", handler(this::linked));
  }

  private Handler handler(Work work) {
    return (request, client) -> {
      if (settings.directory() == null) {
        throw new Problem(
            501,
            "NOT_IMPLEMENTED",
            "Expected a directory for documents, but none is set: give %s one"
                .formatted(DocumentSettings.DIRECTORY_KEY));
      }
      String store = request.query("storeId");
      if (store != null && !store.isEmpty() && !store.equals(DocumentForm.STORE)) {
        throw Problem.invalid(
            "Expected the document store '%s', which is the only one, but it is '%s'"
                .formatted(DocumentForm.STORE, store));
      }
      Thread.startVirtualThread(() -> run(work, request, client));
    };
  }

  private static void run(Work work, Request request, Client client) {
    Response response;
    try {
      response = work.run(request);
    } catch (IOException e) {
      client.fail(
          new Problem(500, "INTERNAL", "Expected to reach the documents on disk, but: " + e));
      return;
    } catch (RuntimeException e) {
      client.fail(e);
      return;
    }
    client.answer(response);
  }

  // ---- creation

  private Response create(Request request) throws IOException {
    Part file = null;
    JsonBody metadata = JsonBody.parse(new byte[0]);
    for (Part part : request.parts()) {
      if (part.name().equals("metadata")) metadata = JsonBody.parse(part.content());
      else if (part.isFile() && file == null) file = part;
      else throw Problem.unreadable("Expected one file and its metadata, but there is more");
    }
    if (file == null) throw Problem.invalid("Expected a file, but there is none");
    String id = request.query("documentId");
    Document document = create(id, file, metadata);
    return created(201, DocumentForm.reference(document, new JsonWriter()));
  }

  private Document create(String id, Part file, JsonBody metadata) throws IOException {
    String known = id == null || id.isEmpty() ? UUID.randomUUID().toString() : id;
    Document document = DocumentForm.read(known, hash(file.content()), file, metadata);
    files.create(document, file.content());
    return document;
  }

  private static Response created(int status, JsonWriter body) {
    return new Response(status, "application/json", body.bytes());
  }

  private static String hash(byte[] content) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Each by itself: one that fails keeps none of the others from being there.
  private Response createMany(Request request) throws IOException {
    var parts = new ArrayList<Part>();
    List<JsonBody> metadata = null;
    for (Part part : request.parts()) {
      if (part.name().equals("metadataList")) metadata = list(part);
      else if (part.isFile()) parts.add(part);
      else throw Problem.unreadable("Expected files and a metadataList, but there is more");
    }
    if (parts.isEmpty()) throw Problem.invalid("Expected files, but there are none");
    if (metadata == null) metadata = parts.stream().map(DocumentRoutes::ownMetadata).toList();
    if (metadata.size() != parts.size()) {
      throw Problem.invalid(
          "Expected metadata for each of %d files, but there are %d"
              .formatted(parts.size(), metadata.size()));
    }
    var created = new JsonWriter().open().openArray("createdDocuments");
    var failed = new JsonWriter().openArray();
    int status = 201;
    for (int i = 0; i < parts.size(); i++) {
      try {
        DocumentForm.reference(create(null, parts.get(i), metadata.get(i)), created);
      } catch (Problem problem) {
        status = 207;
        failed
            .open()
            .text("fileName", parts.get(i).fileName())
            .number("status", problem.status())
            .text("title", problem.title())
            .text("detail", problem.detail())
            .close();
      }
    }
    created.closeArray().json("failedDocuments", failed.closeArray().bytes());
    return created(status, created.close());
  }

  private static List<JsonBody> list(Part part) {
    byte[] wrapped = ("{\"metadataList\":" + part.text() + "}").getBytes(UTF_8);
    return JsonBody.parse(wrapped).children("metadataList");
  }

  /// Some clients have it among the headers of each file.
  private static JsonBody ownMetadata(Part part) {
    return JsonBody.parse(part.metadata() == null ? new byte[0] : part.metadata().getBytes(UTF_8));
  }

  // ---- the rest

  private Response content(Request request) throws IOException {
    String id = request.parameter("documentId");
    DocumentFiles.Stored stored = find(id);
    String hash = request.query("contentHash");
    if (hash != null && !hash.isEmpty() && !hash.equals(stored.document().contentHash())) {
      throw Problem.invalid(
          "Expected the content of document '%s' to have the hash %s, but it has %s"
              .formatted(id, hash, stored.document().contentHash()));
    }
    return file(stored);
  }

  private DocumentFiles.Stored find(String id) throws IOException {
    DocumentFiles.Stored stored = files.read(id);
    if (stored == null) {
      throw Problem.notFound(
          "Expected a document with id '%s', but there is none, or it has expired".formatted(id));
    }
    return stored;
  }

  /// To be saved and not to be shown: it may be a page with a script.
  private static Response file(DocumentFiles.Stored stored) {
    String name = URLEncoder.encode(stored.document().fileName(), UTF_8).replace("+", "%20");
    return new Response(200, stored.document().contentType(), stored.content())
        .with("content-disposition", "attachment; filename*=UTF-8''" + name)
        .with("x-content-type-options", "nosniff")
        .with("content-security-policy", "sandbox; default-src 'none'");
  }

  private Response delete(Request request) throws IOException {
    String id = request.parameter("documentId");
    find(id);
    files.delete(id);
    return Response.done();
  }

  private Response link(Request request) throws IOException {
    String id = request.parameter("documentId");
    long spanMs = request.body().number("timeToLive", LINK_MS);
    request.body().refuseRest();
    if (spanMs <= 0) throw Problem.invalid("Expected a timeToLive above 0 ms, but it is " + spanMs);
    Document document = find(id).document();
    long nowMs = System.currentTimeMillis();
    long expiresAtMs = spanMs > LATEST_MS - nowMs ? LATEST_MS : nowMs + spanMs;
    expiresAtMs = Math.min(expiresAtMs, document.expiresAtMs());
    String host = request.header("host");
    String url =
        "%s%s%s%s?expires=%d&signature=%s"
            .formatted(
                host == null ? "" : scheme,
                host == null ? "" : host,
                LINKS,
                id,
                expiresAtMs,
                links.sign(id, expiresAtMs));
    return created(
        201, new JsonWriter().open().text("url", url).time("expiresAt", expiresAtMs).close());
  }

  private Response linked(Request request) throws IOException {
    String id = request.parameter("documentId");
    long expiresAtMs;
    try {
      expiresAtMs = Long.parseLong(String.valueOf(request.query("expires")));
    } catch (NumberFormatException e) {
      throw refusedLink();
    }
    if (!links.isSigned(id, expiresAtMs, request.query("signature"))) throw refusedLink();
    if (expiresAtMs <= System.currentTimeMillis())
      throw new Problem(403, "FORBIDDEN", "Expected a link that is valid, but it has expired");
    return file(find(id));
  }

  private static Problem refusedLink() {
    return new Problem(403, "FORBIDDEN", "Expected a link to a document, but it was changed");
  }
}
