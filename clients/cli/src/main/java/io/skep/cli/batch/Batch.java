package io.skep.cli.batch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.cli.argument.InstanceFilter;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Options for acting on all instances that a filter finds, and the way there: count, ask, begin an
/// operation on the server, and follow it.
public final class Batch {
  @Mixin private InstanceFilter filter;

  @Option(names = "--all", description = "Select all instances, instead of keys or a filter")
  private boolean all;

  @Mixin private Confirmation confirmation;

  public Confirmation confirmation() {
    return confirmation;
  }

  public InstanceFilter filter() {
    return filter;
  }

  /// Whether a filter or `--all` is given.
  public boolean isUsed() {
    return all || filter.hasState() || !filter.read().isEmpty();
  }

  /// Whether instances are selected by options.
  ///
  /// @param hasKeys whether they are named
  /// @throws Problem.Misuse if it is both or neither, the filter narrows nothing down, or keys have
  ///   an option that needs a filter
  public boolean isMeant(boolean hasKeys) {
    boolean hasFilter = selects(hasKeys);
    if (hasKeys) confirmation.checkForKeys(false);
    return hasFilter;
  }

  /// The same for a command that checks the options for keys itself.
  public boolean selects(boolean hasKeys) {
    ObjectNode conditions = filter.read();
    boolean hasFilter = isUsed();
    Confirmation.check("instances", hasKeys, hasFilter, !all && FilterReading.isOpen(conditions));
    return hasFilter;
  }

  /// Acts by the filter of the options. See [#run(Action,ObjectNode,String,Server,Output)].
  public @Nullable String run(Action action, Server server, Output output) {
    return run(action, Json.object(), server, output);
  }

  /// As above, with further properties of the request.
  public @Nullable String run(Action action, ObjectNode more, Server server, Output output) {
    ObjectNode body = more.deepCopy().set("filter", filter.read());
    return run(action, body, "", server, output);
  }

  /// Runs a batch operation after the user has confirmed it.
  ///
  /// @param body of the call, with its `filter`
  /// @param how ends the question, such as " to version 2"
  /// @return the key of the operation if it was followed to a good end, else `null`
  /// @throws Problem if it is not confirmed, or not done to all items
  @Nullable String run(Action action, ObjectNode body, String how, Server server, Output output) {
    ObjectNode conditions = body.withObjectProperty("filter");
    var search = new Search("process-instances").matching(action.within(conditions));
    return confirmation.run(
        new Confirmation.Proposal(
            "/process-instances/" + action.call(),
            body,
            search,
            "instances " + action.which(),
            count -> action.verb() + " " + Operation.counted(count, "instance") + how),
        server,
        output);
  }
}
