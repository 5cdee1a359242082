package io.skep.cli.instance;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.cli.argument.Values;
import io.skep.cli.batch.Action;
import io.skep.cli.batch.Change;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "modify",
    description = {
      "Moves tokens, and activates and terminates elements, in one atomic modification.",
      "With a filter, supports only --move, selects only instances that are at a source element, and covers one tenant, <default> unless you set --tenant. With --dry-run, the exit code is 1 if any instance would be rejected."
    })
public final class Modify implements Runnable {
  @Mixin private Change change;

  @Option(
      names = "--move",
      paramLabel = "SOURCE=TARGET",
      description =
          "Move tokens from an element (by ID) or an element instance (by key) to another element")
  private List<String> moves = List.of();

  @Option(
      names = "--activate",
      paramLabel = "ID[@KEY]",
      description = "Activate an element; with KEY, inside that element instance")
  private List<String> activations = List.of();

  @Option(
      names = "--terminate",
      paramLabel = "ID|KEY",
      description =
          "Terminate all instances of an element (by ID), or one element instance (by key)")
  private List<String> terminations = List.of();

  @Mixin private Values values;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    if (moves.isEmpty() && activations.isEmpty() && terminations.isEmpty())
      throw new Problem.Misuse("Add --move, --activate or --terminate");
    ObjectNode body = change.isBatch() ? ofBatch() : ofInstance();
    change.send(Action.MODIFY, body, "", server, output);
  }

  private ObjectNode ofBatch() {
    if (!activations.isEmpty() || !terminations.isEmpty() || !values.isEmpty())
      throw new Problem.Misuse(
          "Use only --move with a filter, because a batch modification supports nothing else");
    ObjectNode body = change.batchAt(moves.stream().map(each -> move(each)[0]).toList());
    ArrayNode instructions = body.putArray("moveInstructions");
    for (String each : moves) {
      String[] move = move(each);
      instructions.addObject().put("sourceElementId", move[0]).put("targetElementId", move[1]);
    }
    return body;
  }

  private ObjectNode ofInstance() {
    ObjectNode body = Json.object();
    ArrayNode moved = body.putArray("moveInstructions");
    for (String each : moves) add(move(each), moved.addObject());
    ArrayNode activated = body.putArray("activateInstructions");
    for (String each : activations) {
      String[] parts = each.split("@", 2);
      ObjectNode activation = activated.addObject().put("elementId", parts[0]);
      if (parts.length > 1) activation.put("ancestorElementInstanceKey", parts[1]);
    }
    ArrayNode terminated = body.putArray("terminateInstructions");
    for (String each : terminations)
      terminated.addObject().put(Change.isKey(each) ? "elementInstanceKey" : "elementId", each);
    if (values.isEmpty()) return body;
    // Variables travel with an instruction, and are set in the process.
    if (!((activated.isEmpty() ? moved : activated).path(0) instanceof ObjectNode first))
      throw new Problem.Misuse(
          "Use variables only with --move or --activate. To set variables alone, use 'skep instance set'");
    first.putArray("variableInstructions").addObject().set("variables", values.read());
    return body;
  }

  private static void add(String[] move, ObjectNode instruction) {
    ObjectNode source = instruction.putObject("sourceElementInstruction");
    if (Change.isKey(move[0]))
      source.put("sourceType", "byKey").put("sourceElementInstanceKey", move[0]);
    else source.put("sourceType", "byId").put("sourceElementId", move[0]);
    instruction.put("targetElementId", move[1]);
    instruction.putObject("ancestorScopeInstruction").put("ancestorScopeType", "inferred");
  }

  private static String[] move(String text) {
    String[] move = Change.pair(text);
    if (move[1].isEmpty())
      throw new Problem.Misuse("Cannot read '%s'. Use SOURCE=TARGET".formatted(text));
    return move;
  }
}
