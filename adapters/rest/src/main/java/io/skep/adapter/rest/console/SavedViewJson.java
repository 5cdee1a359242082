package io.skep.adapter.rest.console;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.Tenants;
import io.skep.domain.engine.admin.savedview.SavedView;
import io.skep.domain.engine.admin.savedview.SavedViewTable;
import io.skep.domain.engine.admin.savedview.ViewContent;
import io.skep.domain.engine.admin.savedview.ViewContent.Chart;
import io.skep.domain.engine.admin.savedview.ViewContent.Sharing;
import io.skep.domain.engine.admin.savedview.Viewer;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads and writes saved views as JSON.
final class SavedViewJson {
  private SavedViewJson() {}

  /// Reads the request's body, and refuses the properties that have not been read by then.
  ///
  /// @throws Problem if it is malformed, or names a tenant that the caller may not use
  static ViewContent read(Request request) {
    JsonBody body = request.body();
    var content =
        new ViewContent(
            body.neededText("name"),
            body.neededText("path"),
            body.text("query", ""),
            body.children("charts").stream().map(SavedViewJson::chart).toList(),
            sharing(request, body));
    body.refuseRest();
    return content;
  }

  private static Chart chart(JsonBody chart) {
    return new Chart(chart.neededText("title"), chart.neededText("type"), chart.text("query", ""));
  }

  private static @Nullable Sharing sharing(Request request, JsonBody body) {
    String visibility = body.text("visibility", "PRIVATE");
    if (!visibility.matches("PRIVATE|TENANT|GROUPS"))
      throw body.unreadable("visibility", "PRIVATE, TENANT or GROUPS");
    List<String> groupIds = body.texts("groupIds").stream().distinct().toList();
    if (visibility.equals("GROUPS") && groupIds.isEmpty()) throw body.missing("groupIds");
    if (!visibility.equals("GROUPS") && !groupIds.isEmpty())
      throw Problem.invalid(
          "Expected groupIds only with the visibility GROUPS, but it is " + visibility);
    String tenantId = body.text("tenantId", "");
    if (!visibility.equals("PRIVATE")) return new Sharing(Tenants.of(request, tenantId), groupIds);
    if (tenantId.isEmpty()) return null;
    throw Problem.invalid("Expected a tenantId only for a shared view, but this one is private");
  }

  static JsonWriter of(SavedView view, Viewer viewer) {
    return write(view, viewer, new JsonWriter());
  }

  static JsonWriter of(SavedViewTable.Page page, Viewer viewer) {
    var out = new JsonWriter().open().openArray("items");
    for (SavedView view : page.views()) write(view, viewer, out);
    return out.closeArray().bool("hasMore", page.isMore()).close();
  }

  private static JsonWriter write(SavedView view, Viewer viewer, JsonWriter out) {
    ViewContent content = view.content();
    out.open()
        .key("savedViewKey", view.key())
        .number("version", view.version())
        .text("name", content.name())
        .text("path", content.path())
        .text("query", content.query())
        .openArray("charts");
    for (Chart chart : content.charts())
      out.open()
          .text("title", chart.title())
          .text("type", chart.type())
          .text("query", chart.query())
          .close();
    Sharing sharing = content.sharing();
    List<String> groupIds = sharing == null ? List.of() : sharing.groupIds();
    String shared = groupIds.isEmpty() ? "TENANT" : "GROUPS";
    return out.closeArray()
        .text("visibility", sharing == null ? "PRIVATE" : shared)
        .textOrNull("tenantId", sharing == null ? "" : sharing.tenantId())
        .texts("groupIds", groupIds)
        .textOrNull("owner", view.owner().name())
        .bool("isOwn", viewer.owns(view))
        .bool("canChange", viewer.manages(view))
        .close();
  }
}
