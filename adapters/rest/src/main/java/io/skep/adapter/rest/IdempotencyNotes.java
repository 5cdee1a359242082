package io.skep.adapter.rest;

import io.skep.adapter.rest.http.KeySupport;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.RouteTable.Route;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Matcher;

/// Adds the header `Idempotency-Key` to the operations of the OpenAPI document that honour it.
final class IdempotencyNotes {
  private static final String PARAMETERS = "      parameters:";
  private static final String KEY = "        - {$ref: '#/components/parameters/IdempotencyKey'}";

  private IdempotencyNotes() {}

  /// @param document with each path and each method on a line of its own
  static String addTo(String document, RouteTable table) {
    var keyed = new HashSet<String>();
    for (Route route : table.routes()) {
      KeySupport support = KeySupport.of(route);
      if (support != KeySupport.IGNORED)
        keyed.add(PermissionNotes.call(route.method(), route.path()));
    }
    var text = new StringBuilder();
    List<String> lines = document.lines().toList();
    String path = "";
    for (int i = 0; i < lines.size(); i++) {
      text.append(lines.get(i)).append('\n');
      Matcher found = PermissionNotes.PATH.matcher(lines.get(i));
      if (found.matches()) path = found.group(1);
      found = PermissionNotes.METHOD.matcher(lines.get(i));
      if (!found.matches() || !keyed.contains(PermissionNotes.call(found.group(1), path))) continue;
      int end = i + 1;
      while (lines.get(end).startsWith("      ")) end++;
      text.append(withKey(lines.subList(i + 1, end)));
      i = end - 1;
    }
    return text.toString();
  }

  /// The key comes last, so that generated clients keep the order of their arguments.
  private static String withKey(List<String> operation) {
    int at = operation.indexOf(PARAMETERS) + 1;
    if (at == 0) return joined(operation) + joined(List.of(PARAMETERS, KEY));
    while (at < operation.size() && operation.get(at).startsWith("        ")) at++;
    return joined(operation.subList(0, at))
        + joined(List.of(KEY))
        + joined(operation.subList(at, operation.size()));
  }

  private static String joined(List<String> lines) {
    return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
  }
}
