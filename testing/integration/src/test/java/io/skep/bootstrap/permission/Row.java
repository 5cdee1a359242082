package io.skep.bootstrap.permission;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A line of `calls.txt`, which says how it is written.
///
/// @param need what stands in the brackets above it
/// @param role a constant of `Clearance` for a route under `/v2`, otherwise empty
/// @param call such as `GET /v2/forms/{form}` or `gRPC CompleteJob`
/// @param entry the audit entry that the call leaves, empty for none
public record Row(
    String need, String role, String call, String body, String outcome, String entry) {
  private static final String FAILS = "none: fails here, otherwise ";

  public static List<Row> all() {
    var rows = new ArrayList<Row>();
    String need = "";
    for (String line : Things.file("calls.txt").lines().toList()) {
      if (line.isBlank() || line.startsWith("#")) continue;
      if (line.startsWith("[")) {
        need = line.substring(1, line.length() - 1);
        continue;
      }
      String[] halves = (line + " => ").split(" => ", -1);
      String[] cells = (halves[0] + "||").split("\\|", -1);
      String role = line.matches("[A-Z_]+ [A-Z]+ /.*") ? line.substring(0, line.indexOf(' ')) : "";
      String call = cells[0].substring(role.length()).strip();
      rows.add(new Row(need, role, call, cells[1].strip(), cells[2].strip(), halves[1].strip()));
    }
    return rows;
  }

  /// Whether the call writes its audit entries only in `AuditEntriesTest`.
  public boolean failsInTable() {
    return entry.startsWith(FAILS);
  }

  /// The audit entries that the manual lists for a successful call.
  public String listedEntry() {
    return failsInTable() ? entry.substring(FAILS.length()) : entry;
  }

  /// Each of them is enough.
  public List<Permit> permits() {
    return parse(need.replaceFirst(" \\+ .*", ""));
  }

  /// What is needed as well.
  public List<Permit> beside() {
    return need.contains("+") ? parse(need.substring(need.indexOf('+') + 2)) : List.of();
  }

  private static List<Permit> parse(String permits) {
    return Stream.of(permits.split(", ", -1))
        .map(each -> each.split(" ", -1))
        .map(words -> new Permit(ResourceType.valueOf(words[0]), PermissionType.valueOf(words[1])))
        .toList();
  }

  /// The same for a call here and a route, whatever they name the parts of the path.
  public static String routeOf(String call) {
    return call.replaceFirst("\\?.*", "").replaceAll("\\{[\\w.]+}", "{}");
  }

  /// Whether a caller without the permission is answered too.
  public boolean isFiltered() {
    return outcome.startsWith("finds");
  }

  /// Whether it matters on which id the caller has the permission.
  public boolean goesById() {
    return !outcome.equals("anywhere");
  }

  /// Whether only the permission on `*` counts, although others can be given.
  public boolean needsAll() {
    return outcome.equals("everywhere");
  }

  /// What the answer holds for a caller with the permission, as a regular expression.
  public String pattern() {
    if (outcome.equals("finds")) return "\"items\":\\[\\{";
    return outcome.contains(" ") ? outcome.substring(outcome.indexOf(' ') + 1) : "";
  }

  /// Whether a caller with the permission is to get this status.
  public boolean passesWith(int status) {
    return outcome.matches("\\d+") ? status == Integer.parseInt(outcome) : status / 100 == 2;
  }

  @Override
  public String toString() {
    return call + " needs " + need;
  }
}
