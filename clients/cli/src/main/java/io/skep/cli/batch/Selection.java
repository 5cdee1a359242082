package io.skep.cli.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.cli.connection.InstanceLookup;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.List;
import java.util.StringJoiner;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// The instances of a command that needs no more than them: by their keys, or by a filter.
public final class Selection {
  @Parameters(
      arity = "0..*",
      paramLabel = "KEY",
      description = "Process instance keys or business IDs; omit them to use a filter")
  private List<String> words = List.of();

  @Mixin private Batch batch;

  /// Applies the action to the selected instances.
  ///
  /// @param done is said of each key, such as "Canceled"
  /// @throws Problem if it was not done to all
  public void apply(Action action, String done, Server server, Output output) {
    apply(action, Json.object(), done, server, output);
  }

  /// As above, with further properties of each request.
  public void apply(Action action, ObjectNode more, String done, Server server, Output output) {
    if (batch.isMeant(!words.isEmpty())) {
      batch.run(action, more, server, output);
      return;
    }
    // Nothing changes unless every word names one instance.
    List<Long> keys = words.stream().map(word -> InstanceLookup.key(word, server)).toList();
    var missing = new StringJoiner(", ");
    var problems = new StringJoiner("\n");
    for (long key : keys) {
      try {
        String path = "/process-instances/" + key + "/" + action.call();
        JsonNode answer = server.post(path, more);
        if (!output.tookJson(answer)) output.say("%s %d", done, key);
      } catch (Problem.Refusal e) {
        // One that has moved on meanwhile, or is forbidden, is no reason to leave out the others.
        if (e.isNotFound()) missing.add(Long.toString(key));
        else if (e.isOtherState()) problems.add(e.getMessage());
        else if (e.isForbidden()) problems.add(key + ": " + e.getMessage());
        else throw e;
      }
    }
    if (missing.length() > 0)
      problems.add(
          "Found no instances %s with the keys %s. 'skep instance list' lists them"
              .formatted(action == Action.DELETE ? action.which() : "that are running", missing));
    if (problems.length() > 0) throw new Problem(problems.toString());
  }
}
