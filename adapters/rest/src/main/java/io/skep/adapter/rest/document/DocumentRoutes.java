package io.skep.adapter.rest.document;

import io.skep.adapter.rest.http.Attachments;
import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RestSettings;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.UploadHandler;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.engine.admin.document.Document;
import io.skep.http.Client;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Operation;
import io.skep.port.in.document.DocumentException;
import io.skep.port.in.document.DocumentException.Reason;
import io.skep.port.in.document.DocumentStore;
import io.skep.port.in.document.DocumentStore.Download;
import io.skep.port.in.document.DocumentStore.Link;
import io.skep.port.in.query.Inbox;
import jakarta.inject.Inject;
import java.util.Objects;
import java.util.function.Function;

/// Routes for documents: files of which processes hold only a reference.
public final class DocumentRoutes implements RouteTable.Source {
  private static final long LINK_MS = 3_600_000;
  private static final String LINKS = "/documents/";

  private final DocumentStore store;
  private final DocumentUploads uploads;
  private final Inbox inbox;

  @Inject
  DocumentRoutes(DocumentStore store, RestSettings rest, Inbox inbox) {
    this.inbox = inbox;
    this.store = store;
    uploads = new DocumentUploads(store, rest.maxBodyBytes());
  }

  @Override
  public void addTo(RouteTable table) {
    String one = "/v2/documents/{documentId}";
    table
        .requiring(Operation.CREATE_DOCUMENT)
        .post("/v2/documents", upload(uploads::create))
        .post("/v2/documents/batch", upload(uploads::createMany))
        .requiring(Operation.DELETE_DOCUMENT)
        .delete(one, waiting(Handler.now(this::delete)))
        .requiring(Operation.LINK_DOCUMENT)
        .post(one + "/links", waiting(Handler.now(this::link)))
        .requiring(Operation.READ_DOCUMENT)
        .get(one, waiting(this::content))
        .requiring(Operation.COMPLETE_TASK)
        .post("/v2/tasks/{key}/documents", upload(this::createForTask))
        .requiring(Operation.READ_TASK)
        .get("/v2/tasks/{key}/documents/{documentId}", waiting(this::contentForTask))
        // The signature says that it may be read.
        .requiring(Operation.OPEN)
        .get(LINKS + "{documentId}", waiting(this::linked));
  }

  private static UploadHandler upload(Function<Request, Response> work) {
    return waiting(Handler.now(work))::handle;
  }

  /// Runs it on a thread of its own, where it may wait.
  private static Handler waiting(Handler work) {
    return (request, client) -> {
      String store = query(request, "storeId");
      if (!store.isEmpty() && !store.equals(DocumentJson.STORE)) {
        throw Problem.invalid(
            "Expected the document store '%s', which is the only one, but it is '%s'"
                .formatted(DocumentJson.STORE, store));
      }
      Thread.startVirtualThread(() -> run(work, request, client));
    };
  }

  private static void run(Handler work, Request request, Client client) {
    try {
      work.handle(request, client);
    } catch (DocumentException e) {
      client.fail(DocumentProblems.of(e));
    } catch (RuntimeException e) {
      client.fail(e);
    }
  }

  /// Empty if there is none.
  private static String query(Request request, String name) {
    return Objects.requireNonNullElse(request.query(name), "");
  }

  private void content(Request request, Client client) {
    String id = request.parameter("documentId");
    TenantScope scope = DocumentTenants.named(request.tenants(), query(request, "tenantId"));
    send(store.open(id, query(request, "contentHash"), scope.tenantIds()), client);
  }

  /// The caller cannot choose the ID, because a rejection would reveal which documents exist.
  private Response createForTask(Request request) {
    if (!query(request, "documentId").isEmpty())
      throw Problem.invalid(
          "Expected no documentId for the file of a task, but there is one: leave it out");
    var owner = ReadCall.await(inbox.checkUpload(request.tenants(), request.key("key")));
    return uploads.create(
        request,
        DocumentTenants.only(request.tenants(), owner.tenantId()),
        owner.processInstanceKey());
  }

  private void contentForTask(Request request, Client client) {
    String id = request.parameter("documentId");
    String hash = query(request, "contentHash");
    ReadCall.await(inbox.checkDocument(request.tenants(), request.key("key"), id, hash));
    Download download;
    try {
      download = store.open(id, hash, request.tenants().tenantIds());
    } catch (DocumentException e) {
      // Its message has the right hash, which is what opens a document here.
      boolean isOther = e.reason() == Reason.INVALID_ARGUMENT || e.reason() == Reason.NOT_FOUND;
      if (!isOther) throw e;
      throw Problem.notFound(
          "Expected a document with id '%s' and that content, but there is none".formatted(id));
    }
    send(download, client);
  }

  @SuppressWarnings("NullAway") // A download always has a first piece.
  private static void send(Download download, Client client) {
    try (download) {
      Document document = download.document();
      Response first =
          Attachments.of(
              document.metadata().fileName(), document.metadata().contentType(), download.next());
      client.answer(first, document.content().size(), download::next);
    }
  }

  private Response delete(Request request) {
    store.delete(request.parameter("documentId"), request.tenants().tenantIds());
    return Response.done();
  }

  private Response link(Request request) {
    long spanMs = request.body().number("timeToLive", LINK_MS);
    request.body().refuseRest();
    if (spanMs <= 0) throw Problem.invalid("Expected a timeToLive above 0 ms, but it is " + spanMs);
    Link link = store.link(request.parameter("documentId"), spanMs, request.tenants().tenantIds());
    String url =
        "%s%s?expires=%d%s&signature=%s"
            .formatted(
                request.publicAddress().url(LINKS),
                link.documentId(),
                link.expiresAtMs(),
                link.contentHash().isEmpty() ? "" : "&contentHash=" + link.contentHash(),
                link.signature());
    return Response.json(
        201,
        new JsonWriter().open().text("url", url).time("expiresAt", link.expiresAtMs()).close());
  }

  private void linked(Request request, Client client) {
    long expiresAtMs;
    try {
      expiresAtMs = Long.parseLong(query(request, "expires"));
    } catch (NumberFormatException _) {
      throw new Problem(403, "FORBIDDEN", "Expected a link to a document, but it was changed");
    }
    String id = request.parameter("documentId");
    String hash = query(request, "contentHash");
    send(store.open(new Link(id, expiresAtMs, hash, query(request, "signature"))), client);
  }
}
