package io.skep.adapter.rest.dev;

import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.instance.ReplayRoutes;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.http.Client;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.dev.DevFolder;
import io.skep.port.in.dev.FolderException;
import io.skep.port.in.dev.TestReport;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The routes through which the console edits the folder of `skep dev`. No other broker has them.
/// They serve only the console of the same release, so `openapi.yaml` does not describe them.
public final class FolderRoutes implements RouteTable.Source {
  /// Lists the models. Every server that has a folder has this route.
  public static final String FILES = "/v2/dev/files";

  private final DevFolder folder;
  private final LocalConsole console;

  /// @param secret what every request must present; `null` to serve local addresses instead
  public FolderRoutes(DevFolder folder, @Nullable String secret) {
    this.folder = folder;
    console = new LocalConsole(secret);
  }

  /// Saving a file deploys it, so all routes need the permission to deploy.
  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.DEPLOY)
        .get(FILES, guarded(_ -> list()))
        .get("/v2/dev/templates", guarded(this::templates))
        .get("/v2/dev/file", guarded(this::read))
        .put("/v2/dev/file", guarded(this::write))
        .post("/v2/dev/file/rename", guarded(this::rename))
        .post("/v2/dev/file/deletion", guarded(this::delete))
        .post("/v2/dev/tests", this::test);
  }

  /// Serves only the local console, and leaves the event loop.
  private Handler guarded(Function<Request, JsonWriter> answer) {
    return (request, client) -> {
      console.check(request.head());
      client.answerLater(
          CompletableFuture.supplyAsync(
              () -> Response.json(answer.apply(request)).with("cache-control", "no-store"),
              Thread::startVirtualThread),
          FolderRoutes::problem);
    };
  }

  private JsonWriter list() {
    DevFolder.Listing listing = folder.list();
    var out = new JsonWriter().open().text("path", listing.path());
    out.number("scenarioChangeCount", listing.scenarioChangeCount());
    out.textOrNull("rejection", listing.rejection()).openArray("models");
    for (DevFolder.Entry model : listing.models())
      out.open()
          .text("name", model.name())
          .textOrNull("hash", model.hash())
          .textOrNull("problem", model.problem())
          .text("status", model.status().name())
          .close();
    return out.closeArray().close();
  }

  private JsonWriter templates(Request request) {
    DevFolder.Templates templates = folder.templates(request.query("known"));
    var out = new JsonWriter().open().text("revision", templates.revision());
    if (templates.files() == null) return out.close();
    out.openArray("files");
    for (DevFolder.TemplateFile file : templates.files())
      out.open()
          .text("name", file.name())
          .textOrNull("text", file.text())
          .textOrNull("problem", file.problem())
          .close();
    return out.closeArray().close();
  }

  private JsonWriter read(Request request) {
    String name = request.query("name");
    if (name == null) throw Problem.invalid("Expected the parameter 'name', but there is none");
    DevFolder.Content content = folder.read(name);
    return new JsonWriter()
        .open()
        .text("content", Base64.getEncoder().encodeToString(content.bytes()))
        .text("hash", content.hash())
        .close();
  }

  private JsonWriter write(Request request) {
    JsonBody body = request.body();
    String name = body.neededText("name");
    byte[] content = content(body);
    String replacedHash = body.text("replacedHash");
    body.refuseRest();
    return new JsonWriter().open().text("hash", folder.write(name, content, replacedHash)).close();
  }

  private JsonWriter rename(Request request) {
    JsonBody body = request.body();
    String name = body.neededText("name");
    String newName = body.neededText("newName");
    String hash = body.neededText("hash");
    body.refuseRest();
    folder.rename(name, newName, hash);
    return new JsonWriter().open().close();
  }

  private JsonWriter delete(Request request) {
    JsonBody body = request.body();
    String name = body.neededText("name");
    String hash = body.neededText("hash");
    body.refuseRest();
    folder.delete(name, hash);
    return new JsonWriter().open().close();
  }

  private void test(Request request, Client client) {
    var isGone = new AtomicBoolean();
    client.onGone(() -> isGone.set(true));
    guarded(_ -> report(request, isGone::get)).handle(request, client);
  }

  private JsonWriter report(Request request, BooleanSupplier isAbandoned) {
    var drafts = new LinkedHashMap<String, byte[]>();
    for (Resource file : ReplayRoutes.files(request.body()))
      drafts.put(file.name(), file.content());
    request.body().refuseRest();
    TestReport report = folder.test(drafts, isAbandoned);
    var out = new JsonWriter().open().text("summary", report.summary()).openArray("scenarios");
    for (TestReport.Outcome one : report.scenarios()) {
      out.open()
          .text("fileName", one.fileName())
          .text("name", one.name())
          .textOrNull("details", one.details());
      out.json("visits", JsonWriter.of(one.visits()).bytes()).close();
    }
    out.closeArray().openArray("coverage");
    for (TestReport.Coverage one : report.coverage()) {
      out.open().text("processId", one.processId()).text("summary", one.summary());
      out.json("visits", JsonWriter.of(one.visits()).bytes()).close();
    }
    return out.closeArray().texts("warnings", report.warnings()).close();
  }

  private static byte[] content(JsonBody body) {
    try {
      return Base64.getDecoder().decode(body.neededText("content"));
    } catch (IllegalArgumentException _) {
      throw body.unreadable("content", "the file's bytes in Base64");
    }
  }

  private static RuntimeException problem(Throwable failure) {
    RuntimeException cause = ReadCall.problem(failure);
    if (!(cause instanceof FolderException refused)) return cause;
    return switch (refused.reason()) {
      case INVALID_NAME -> Problem.invalid(refused.getMessage());
      case NOT_FOUND -> Problem.notFound(refused.getMessage());
      case CHANGED -> new Problem(409, "INVALID_STATE", refused.getMessage());
      case TOO_LARGE -> new Problem(413, "TOO_LARGE", refused.getMessage());
      case FAILED -> new Problem(500, "INTERNAL", refused.getMessage());
    };
  }
}
