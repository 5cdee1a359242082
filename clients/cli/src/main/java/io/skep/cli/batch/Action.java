package io.skep.cli.batch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/// What can be done to one instance by its key, or to many by a filter.
public enum Action {
  CANCEL("cancellation", "Cancel", "that are running and have no parent", "ACTIVE", "SUSPENDED"),
  RETRY("incident-resolution", "Retry all incidents of", "with incidents", "ACTIVE", "SUSPENDED"),
  SUSPEND("suspension", "Suspend", "that are active", "ACTIVE"),
  RESUME("resumption", "Resume", "that are suspended", "SUSPENDED"),
  MIGRATE("migration", "Migrate", "that are running", "ACTIVE", "SUSPENDED"),
  MODIFY("modification", "Modify", "that are running", "ACTIVE", "SUSPENDED"),
  DELETE("deletion", "Delete the history of", "that have ended", "COMPLETED", "TERMINATED");

  private final String call;
  private final String verb;
  private final String which;

  @SuppressWarnings("ImmutableEnumChecker") // List.of
  private final List<String> states;

  Action(String call, String verb, String which, String... states) {
    this.call = call;
    this.verb = verb;
    this.which = which;
    this.states = List.of(states);
  }

  /// The end of its path in the API.
  String call() {
    return call;
  }

  /// Whether the dry run of a call simulates the change on each instance by default.
  static boolean isSimulated(String path) {
    return path.endsWith(MIGRATE.call) || path.endsWith(MODIFY.call);
  }

  /// Stands before "3 instances".
  String verb() {
    return verb;
  }

  /// Stands behind "instances", and says to which it applies.
  String which() {
    return which;
  }

  /// A filter for those of a selection that the server takes for it.
  public ObjectNode within(ObjectNode selection) {
    ObjectNode filter = selection.objectNode();
    states.forEach(filter.putObject("state").putArray("$in")::add);
    if (this == CANCEL) filter.putObject("parentProcessInstanceKey").put("$exists", false);
    if (this == RETRY) filter.put("hasIncident", true);
    // The server takes no `$or` inside another. Beside it, such a selection has only elements.
    if (selection.has("$or")) return filter.setAll(selection);
    // Both may name the same property.
    if (!selection.isEmpty()) filter.putArray("$or").add(selection);
    return filter;
  }
}
