package io.skep.adapter.rest;

import static java.util.stream.Collectors.joining;

import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.RouteTable.Route;
import io.skep.port.in.access.Clearance;
import io.skep.port.in.access.Operation;
import java.util.HashMap;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Writes into the OpenAPI document what the routes say of who may call them.
final class PermissionNotes {
  static final Pattern PATH = Pattern.compile(" {2}(/\\S*):");
  static final Pattern METHOD = Pattern.compile(" {4}(get|post|put|patch|delete):");
  private static final Pattern NAME = Pattern.compile("\\{\\w+}");

  private PermissionNotes() {}

  /// @param document with each path and each method on a line of its own
  static String addTo(String document, RouteTable table) {
    var operations = new HashMap<String, Operation>();
    for (Route route : table.routes())
      operations.put(call(route.method(), route.path()), route.operation());
    var text = new StringBuilder();
    String path = "";
    for (String line : document.lines().toList()) {
      text.append(line).append('\n');
      Matcher found = PATH.matcher(line);
      if (found.matches()) path = found.group(1);
      found = METHOD.matcher(line);
      Operation operation = found.matches() ? operations.get(call(found.group(1), path)) : null;
      if (operation != null) text.append(note(operation).indent(6));
    }
    return text.toString();
  }

  static String call(String method, String path) {
    return method.toUpperCase(Locale.ROOT) + " " + NAME.matcher(path).replaceAll("{}");
  }

  private static String note(Operation operation) {
    Clearance clearance = operation.clearance();
    if (clearance == Clearance.OPEN) return "x-access: everybody";
    if (clearance == Clearance.IDENTIFIED) return "x-access: identified";
    return "x-access: %s\nx-roles: [%s]\nx-permissions: [%s]"
        .formatted(
            operation.findsNothing() ? "filtered" : "permitted",
            clearance.roles().replace(" or ", ", "),
            operation.permits().stream()
                .map(
                    permit ->
                        "{resourceType: %s, permissionType: %s}"
                            .formatted(permit.resourceType(), permit.permission()))
                .collect(joining(", ")));
  }
}
