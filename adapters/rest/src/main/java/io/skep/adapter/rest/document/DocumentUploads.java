package io.skep.adapter.rest.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.skep.adapter.rest.http.FormStream;
import io.skep.adapter.rest.http.FormStream.Item;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.domain.engine.admin.document.Document;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.TenantScope;
import io.skep.port.in.document.DocumentException;
import io.skep.port.in.document.DocumentStore;
import io.skep.port.in.document.DocumentStore.Upload;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads multipart uploads of documents. Metadata may come before or after their file, so a file is
/// stored as it comes and becomes a document at the end of the form. Waits for the client and for
/// brokers.
record DocumentUploads(DocumentStore store, int maxMetadataBytes) {
  static final int MAX_FILES = 128;

  private static final byte[] NOTHING = {};

  /// A file of a batch: its upload, or why there is none.
  private record Sent(Item file, @Nullable Upload upload, @Nullable DocumentException failure) {}

  Response create(Request request) {
    return create(request, request.tenants(), 0);
  }

  /// @param owners the tenants that get the document, unless its metadata name one of them
  /// @param instanceKey of the process instance that the document is erased with, whatever its
  ///   metadata say; 0 to leave that to them
  Response create(Request request, TenantScope owners, long instanceKey) {
    String id = Objects.requireNonNullElse(request.query("documentId"), "");
    var form = new FormStream(request);
    JsonBody metadata = null;
    Item file = null;
    Upload upload = null;
    try {
      for (Item part; (part = form.next()) != null; ) {
        if (part.name().equals("metadata") && metadata == null) {
          metadata = JsonBody.parse(part.bytes(maxMetadataBytes));
        } else if (isFile(part) && file == null) {
          file = part;
          upload = store.upload(id, part.content());
        } else {
          throw Problem.unreadable("Expected one file and its metadata, but there is more");
        }
      }
      if (upload == null || file == null)
        throw Problem.invalid("Expected a file, but there is none");
      return keepOnce(
          request,
          form,
          owners,
          instanceKey,
          upload,
          file,
          metadata == null ? own(file) : metadata);
    } finally {
      if (upload != null) upload.close();
    }
  }

  private static Response keepOnce(
      Request request,
      FormStream form,
      TenantScope owners,
      long instanceKey,
      Upload upload,
      Item file,
      JsonBody metadata) {
    return request.runOnce(
        form,
        () -> {
          try {
            return Response.json(
                201,
                DocumentJson.reference(
                    keep(owners, instanceKey, upload, file, metadata), new JsonWriter()));
          } catch (DocumentException e) {
            throw DocumentProblems.of(e);
          }
        });
  }

  /// Clients leave the file's name out if they have none.
  private static boolean isFile(Item part) {
    return part.fileName() != null || part.name().equals("file") || part.name().equals("files");
  }

  private static Document keep(
      TenantScope owners, long instanceKey, Upload upload, Item file, JsonBody metadata) {
    TenantScope named = DocumentTenants.named(owners, metadata.text("tenantId", ""));
    return upload.keep(DocumentJson.read(file, metadata, instanceKey), named);
  }

  /// Some clients have the metadata among the headers of each file.
  private static JsonBody own(Item file) {
    String header = file.headers().get("x-document-metadata");
    return JsonBody.parse(header == null ? NOTHING : header.getBytes(UTF_8));
  }

  /// Each by itself: one that fails keeps none of the others from being there.
  Response createMany(Request request) {
    var form = new FormStream(request);
    var files = new ArrayList<Sent>();
    List<JsonBody> metadata = null;
    try {
      for (Item part; (part = form.next()) != null; ) {
        if (part.name().equals("metadataList") && metadata == null) metadata = list(part);
        else if (isFile(part)) files.add(send(part, files));
        else throw Problem.unreadable("Expected files and a metadataList, but there is more");
      }
      if (files.isEmpty()) throw Problem.invalid("Expected files, but there are none");
      if (metadata == null) metadata = files.stream().map(sent -> own(sent.file())).toList();
      if (metadata.size() != files.size()) {
        throw Problem.invalid(
            "Expected metadata for each of %d files, but there are %d"
                .formatted(files.size(), metadata.size()));
      }
      List<JsonBody> complete = metadata;
      return request.runOnce(form, () -> keepAll(request, files, complete));
    } finally {
      for (Sent sent : files) if (sent.upload() != null) sent.upload().close();
    }
  }

  private List<JsonBody> list(Item part) {
    String text = new String(part.bytes(maxMetadataBytes), UTF_8);
    return JsonBody.parse(("{\"metadataList\":" + text + "}").getBytes(UTF_8))
        .children("metadataList");
  }

  private Sent send(Item file, List<Sent> before) {
    if (before.size() == MAX_FILES) {
      throw Problem.invalid(
          "Expected at most %d files in a batch, but there are more: send them in several batches"
              .formatted(MAX_FILES));
    }
    try {
      return new Sent(file, store.upload("", file.content()), null);
    } catch (DocumentException e) {
      // Each further file would wait as long, and nothing is kept so far: the client may repeat it.
      if (e.reason() == DocumentException.Reason.UNAVAILABLE) throw e;
      file.skip();
      return new Sent(file, null, e);
    }
  }

  private static Response keepAll(Request request, List<Sent> files, List<JsonBody> metadata) {
    var created = new JsonWriter().open().openArray("createdDocuments");
    var failed = new JsonWriter().openArray();
    int status = 201;
    for (int i = 0; i < files.size(); i++) {
      Sent sent = files.get(i);
      try {
        if (sent.failure() != null) throw sent.failure();
        Upload upload = requireNonNull(sent.upload());
        DocumentJson.reference(
            keep(request.tenants(), 0, upload, sent.file(), metadata.get(i)), created);
      } catch (Problem | DocumentException e) {
        Problem problem =
            e instanceof DocumentException own ? DocumentProblems.of(own) : (Problem) e;
        status = 207;
        failed
            .open()
            .text("fileName", Objects.requireNonNullElse(sent.file().fileName(), ""))
            .number("status", problem.status())
            .text("title", problem.title())
            .text("detail", problem.detail())
            .close();
      }
    }
    created.closeArray().json("failedDocuments", failed.closeArray().bytes());
    return Response.json(status, created.close());
  }
}
