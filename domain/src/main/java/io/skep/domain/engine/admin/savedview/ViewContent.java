package io.skep.domain.engine.admin.savedview;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The part of a [SavedView] that its owner chooses.
///
/// @param path the console's page, such as `tasks`. It cannot be a URL or leave the console
/// @param query the page's URL-encoded query, without the question mark
/// @param charts empty unless the view is a dashboard
/// @param sharing `null` for a private view
public record ViewContent(
    String name, String path, String query, List<Chart> charts, @Nullable Sharing sharing) {
  private static final Pattern PATH = Pattern.compile("[a-z][a-z-]{0,39}(/[a-z][a-z-]{0,39})?");

  /// An estimate of the heap that a view and each of its texts take beyond their characters.
  private static final int VIEW_BYTES = 128;

  private static final int TEXT_BYTES = 24;

  /// A chart of a dashboard.
  ///
  /// @param query the query of the Analysis page that shows the chart
  public record Chart(String title, String type, String query) {}

  /// The callers who see a shared view.
  ///
  /// @param groupIds they must be in one of these; empty for everyone in the tenant
  public record Sharing(String tenantId, List<String> groupIds) {}

  /// All texts of the view.
  public List<String> texts() {
    var texts = new ArrayList<>(List.of(name, path, query));
    for (Chart chart : charts) texts.addAll(List.of(chart.title, chart.type, chart.query));
    if (sharing != null) {
      texts.add(sharing.tenantId);
      texts.addAll(sharing.groupIds);
    }
    return texts;
  }

  int bytes() {
    int bytes = VIEW_BYTES;
    for (String text : texts()) bytes += TEXT_BYTES + text.getBytes(UTF_8).length;
    return bytes;
  }

  ViewContent sharedWith(@Nullable Sharing others) {
    return new ViewContent(name, path, query, charts, others);
  }

  /// Returns the error message if this cannot be stored, and otherwise `null`.
  public @Nullable String problem() {
    if (!isPath(path))
      return "Expected path to name a page of the console, such as 'tasks', but it does not";
    if (charts.size() > ViewLimits.MAX_CHARTS)
      return tooMany(ViewLimits.MAX_CHARTS, "charts", charts.size());
    List<String> groupIds = sharing == null ? List.of() : sharing.groupIds;
    if (groupIds.size() > ViewLimits.MAX_GROUPS)
      return tooMany(ViewLimits.MAX_GROUPS, "groups", groupIds.size());
    if (groupIds.stream().anyMatch(String::isBlank))
      return "Expected the ID of a group, but it is blank";
    if (bytes() > ViewLimits.MAX_BYTES) return tooMany(ViewLimits.MAX_BYTES, "bytes", bytes());
    for (Chart chart : charts) {
      if (!isPath(chart.type))
        return "Expected the type of a chart to be a word such as 'incidents', but it is not";
      String problem = problemOfName("title of a chart", chart.title);
      if (problem != null) return problem;
    }
    return problemOfName("name of a saved view", name);
  }

  /// Whether a text has the form of a [#path].
  public static boolean isPath(String text) {
    return PATH.matcher(text).matches();
  }

  private static String tooMany(int limit, String what, int count) {
    return "Expected a saved view to have at most %d %s, but it has %d"
        .formatted(limit, what, count);
  }

  private static @Nullable String problemOfName(String what, String text) {
    if (text.isBlank() || text.length() > ViewLimits.MAX_NAME_LENGTH)
      return "Expected the %s to have 1 to %d characters, but it has %d"
          .formatted(what, ViewLimits.MAX_NAME_LENGTH, text.isBlank() ? 0 : text.length());
    return text.chars().anyMatch(Character::isISOControl)
        ? "Expected the %s to be one line of text, but it has a control character".formatted(what)
        : null;
  }
}
