package io.skep.cli.view;

import io.skep.api.Endpoint;
import io.skep.api.model.SavedView;
import io.skep.api.model.SavedViewPage;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads and describes saved views.
final class Views {
  static final String PATH = "/saved-views";
  static final String ARGUMENT = "Key or name of the view, from 'skep view list'";

  private Views() {}

  /// Returns the caller's own views and those shared with the caller, oldest first.
  ///
  /// @param page only those of this page of the console; `null` for all pages
  /// @param ofAllOwners whether to add the other views that an administrator manages
  static List<SavedView> list(Server server, @Nullable String page, boolean ofAllOwners) {
    String query = "?all=" + ofAllOwners + (page == null ? "" : "&path=" + Endpoint.encoded(page));
    var views = new ArrayList<SavedView>();
    while (true) {
      String after = views.isEmpty() ? "0" : views.getLast().savedViewKey();
      var next = new SavedViewPage(server.get(PATH + query + "&after=" + after));
      views.addAll(next.items());
      if (!next.hasMore()) return views;
    }
  }

  /// @throws Problem unless the argument names exactly one view
  static SavedView find(String keyOrName, Server server) {
    // A key of partition 1 has 16 digits. Shorter numbers, such as a year, are names.
    if (keyOrName.matches("\\d{16}")) return new SavedView(server.get(PATH + "/" + keyOrName));
    List<SavedView> named =
        list(server, null, false).stream().filter(each -> each.name().equals(keyOrName)).toList();
    if (named.size() == 1) return named.getFirst();
    if (named.isEmpty())
      throw new Problem("No view has the name '%s'. Run 'skep view list'".formatted(keyOrName));
    throw new Problem(
        "Several views have the name '%s'. Use one of their keys: %s"
            .formatted(
                keyOrName,
                named.stream().map(SavedView::savedViewKey).collect(Collectors.joining(", "))));
  }

  /// The address of the view's page in the console, with its filters.
  static String address(SavedView view, Server server) {
    String page = view.query().isEmpty() ? view.path() : view.path() + "?" + view.query();
    return server.base().toString().replaceFirst("/$", "") + "/#/" + page;
  }

  /// Who sees the view besides its owner.
  static String audience(SavedView view) {
    return switch (view.visibility()) {
      case "PRIVATE" -> "private";
      case "TENANT" -> "tenant " + view.tenantId();
      default -> "%s in tenant %s".formatted(String.join(", ", view.groupIds()), view.tenantId());
    };
  }
}
