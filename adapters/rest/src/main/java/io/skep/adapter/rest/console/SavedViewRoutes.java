package io.skep.adapter.rest.console;

import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Problems;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.savedview.SavedView;
import io.skep.domain.engine.admin.savedview.ViewContent;
import io.skep.domain.engine.admin.savedview.ViewSelection;
import io.skep.domain.engine.admin.savedview.Viewer;
import io.skep.domain.engine.kernel.audit.AuditAction;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.SavedViewStore;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/// Routes for the console's saved views and dashboards.
public final class SavedViewRoutes implements RouteTable.Source {
  private static final String ALL = "/v2/saved-views";
  private static final String KEY = "savedViewKey";
  private static final String ONE = ALL + "/{" + KEY + "}";

  private final SavedViewStore views;

  @Inject
  SavedViewRoutes(SavedViewStore views) {
    this.views = views;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.READ_SAVED_VIEWS)
        .get(ALL, call(this::list, "path", "all", "after"))
        .get(ONE, call(this::get))
        .requiring(Operation.CHANGE_SAVED_VIEW)
        .post(ALL, call(this::create))
        .put(ONE, call(this::update))
        .delete(ONE, call(this::delete, "version"));
  }

  /// @param parameters the query parameters that the route accepts
  private Handler call(
      BiFunction<Request, Viewer, CompletionStage<Response>> run, String... parameters) {
    return (request, client) -> {
      request.refuseQueryExcept(parameters);
      Viewer viewer = views.viewerOf(request.caller(), request.tenants());
      client.answerLater(run.apply(request, viewer), failure -> problem(request, failure));
    };
  }

  private static RuntimeException problem(Request request, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (!(cause instanceof ReadingException failed)) return new IllegalStateException(cause);
    if (failed.reply() instanceof Reply.Answered(Rejection rejection)
        && rejection.reason() == Rejection.Reason.FORBIDDEN) request.refused(rejection.message());
    return Problems.ofFailure(failed.reply());
  }

  private CompletionStage<Response> list(Request request, Viewer viewer) {
    String path = request.query("path");
    if (path != null && !ViewContent.isPath(path))
      throw Problem.invalid("Expected path to name a page of the console, but it does not");
    String all = request.query().getOrDefault("all", "false");
    if (!all.matches("true|false"))
      throw Problem.invalid("Expected all to be true or false, but it is '%s'".formatted(all));
    if (all.equals("true") && !viewer.isAdministrator()) {
      String reason = "Expected an administrator for all=true, but the caller is none";
      request.refused(reason);
      throw new Problem(403, "FORBIDDEN", reason);
    }
    var selection = new ViewSelection(viewer, path == null ? "" : path, 0, all.equals("true"));
    long after = request.query("after") == null ? 0 : number(request, "after", 18);
    return views
        .list(selection, after)
        .thenApply(page -> Response.json(SavedViewJson.of(page, viewer)));
  }

  private CompletionStage<Response> get(Request request, Viewer viewer) {
    return views
        .get(viewer, request.key(KEY))
        .thenApply(view -> Response.json(SavedViewJson.of(view, viewer)));
  }

  private CompletionStage<Response> create(Request request, Viewer viewer) {
    ViewContent content = SavedViewJson.read(request);
    return audited(request, "created", views.create(viewer, content))
        .thenApply(view -> Response.json(201, SavedViewJson.of(view, viewer)));
  }

  private CompletionStage<Response> update(Request request, Viewer viewer) {
    JsonBody body = request.body();
    if (!body.has("version")) throw body.missing("version");
    int version = body.smallNumber("version", 0);
    ViewContent content = SavedViewJson.read(request);
    return audited(request, "updated", views.update(viewer, request.key(KEY), version, content))
        .thenApply(view -> Response.json(SavedViewJson.of(view, viewer)));
  }

  private CompletionStage<Response> delete(Request request, Viewer viewer) {
    int version = (int) number(request, "version", 9);
    return audited(request, "deleted", views.delete(viewer, request.key(KEY), version))
        .thenApply(_ -> Response.done());
  }

  private static long number(Request request, String name, int maxDigits) {
    String text = request.query(name);
    if (text != null && text.length() <= maxDigits && text.matches("[0-9]+"))
      return Long.parseLong(text);
    throw Problem.invalid(
        "Expected the parameter %s to be a whole number, but it is %s"
            .formatted(name, text == null ? "missing" : "'" + text + "'"));
  }

  /// The entry has neither the name nor the filters, because an erasure cannot change it.
  private static CompletionStage<SavedView> audited(
      Request request, String verb, CompletionStage<SavedView> change) {
    return change.thenApply(
        view -> {
          String details = "%s, %s".formatted(verb, audience(view.content()));
          request.audit(
              List.of(AuditAction.SAVED_VIEW_CHANGE.on(Long.toString(view.key()), details)));
          return view;
        });
  }

  private static String audience(ViewContent content) {
    ViewContent.Sharing sharing = content.sharing();
    if (sharing == null) return "private";
    String groups =
        sharing.groupIds().isEmpty() ? "everyone" : String.join(", ", sharing.groupIds());
    return "shared in tenant %s with %s".formatted(sharing.tenantId(), groups);
  }
}
