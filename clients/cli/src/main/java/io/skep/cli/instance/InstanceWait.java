package io.skep.cli.instance;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.Authorization;
import io.skep.api.model.CurrentUser;
import io.skep.api.model.Incident;
import io.skep.api.model.Masks;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.Variable;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Follows an instance in the history until it ends or has an incident.
record InstanceWait(Server server, String key) {
  private static final long FIRST_PAUSE_MS = 20;
  private static final long LONGEST_PAUSE_MS = 500;
  private static final Set<String> READING_ROLES = Set.of("look", "operate", "administer");

  /// Whether the history gives the caller what an awaited result would: it is enabled, the caller
  /// may read the instances of the process, and no variable is masked.
  static boolean isPossible(Server server, String process) {
    try {
      new Search("process-instances").where("processDefinitionId", process).limit(1).ask(server);
      return new Masks(server.get("/personal-data/masks")).variables().isEmpty()
          && mayRead(server, process);
    } catch (Problem.Refusal _) {
      return false;
    }
  }

  private static boolean mayRead(Server server, String process) {
    var me = new CurrentUser(server.get("/authentication/me"));
    if (me.authentication().equals("none")) return true;
    if (me.roles().stream().anyMatch(READING_ROLES::contains)) return true;
    return new Search("authentication/me/authorizations")
        .all(server, Authorization::new).stream()
            .anyMatch(
                each ->
                    each.permissionTypes().contains("READ_PROCESS_INSTANCE")
                        && List.of("*", process).contains(each.resourceId()));
  }

  /// The variables of the completed instance.
  ///
  /// @throws Problem if it has an incident, is canceled, or still runs after this time
  ObjectNode awaitResult(int seconds) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    for (long pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
      boolean isLast = System.nanoTime() - deadline >= 0;
      try {
        ObjectNode result = look();
        if (result != null) return result;
      } catch (Problem.Refusal e) {
        if (e.isNotFound())
          throw new Problem(
              "Instance %s has ended, but the history no longer has its result. Raise skep.broker.history.keepFor and keepInstances"
                  .formatted(key),
              e);
        if (!e.isPassing() || isLast)
          throw new Problem(
              "Started instance %s, but cannot follow it: %s".formatted(key, e.getMessage()), e);
      }
      if (isLast)
        throw new Problem(
            "Expected the instance to end within %d s, but it is still running. See 'skep instance %s'"
                .formatted(seconds, key));
      pause(pauseMs);
    }
  }

  /// `null` while the instance runs without an incident.
  private @Nullable ObjectNode look() {
    var instance = new ProcessInstance(server.get("/process-instances/" + key));
    if (instance.state().equals("COMPLETED")) return variables();
    if (instance.hasEndDate()) throw new Problem("Instance %s was canceled".formatted(key));
    Incident incident =
        new Search("process-instances/" + key + "/incidents")
            .where("state", "ACTIVE")
            .first(server, Incident::new);
    if (incident != null) throw new Problem(describe(incident));
    return null;
  }

  private String describe(Incident incident) {
    String in = incident.processInstanceKey();
    var lines = new ArrayList<String>();
    lines.add(
        "Instance %s stopped with incident %s at %s%s: %s"
            .formatted(
                key,
                incident.incidentKey(),
                Table.whole(incident.elementId()),
                in.equals(key) ? "" : " in the called instance " + in,
                incident.errorType()));
    incident.errorMessage().lines().forEach(line -> lines.add("  " + line));
    lines.addAll(ExplanationText.ofIncident(server, incident, true));
    lines.add("Correct the cause, and run 'skep retry %s'".formatted(key));
    return String.join(System.lineSeparator(), lines);
  }

  private ObjectNode variables() {
    ObjectNode variables = Json.object();
    for (Variable each :
        new Search("variables", "?truncateValues=false")
            .where("processInstanceKey", key)
            .where("scopeKey", key)
            .all(server, Variable::new)) variables.set(each.name(), valueOf(each));
    return variables;
  }

  private static JsonNode valueOf(Variable variable) {
    try {
      return Json.MAPPER.readTree(variable.value());
    } catch (JsonProcessingException e) {
      throw new Problem("Expected JSON as the value of variable " + variable.name(), e);
    }
  }

  private void pause(long ms) {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Problem("Stopped waiting for instance " + key, e);
    }
  }
}
