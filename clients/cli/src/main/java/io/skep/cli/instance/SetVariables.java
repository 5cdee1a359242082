package io.skep.cli.instance;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Json;
import io.skep.cli.argument.Values;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "set",
    description = {
      "Sets variables of an instance or of one of its elements.",
      "-s customer.zip=8001 sets a member of the object customer. To create a variable whose name has a dot, put the name in backticks or use -v."
    })
public final class SetVariables implements Runnable {
  @Parameters(paramLabel = "KEY", description = "Process instance key or element instance key")
  private long key;

  @Option(
      names = "--local",
      description =
          "Set the variables in this scope only, without propagating them to parent scopes")
  private boolean local;

  @Option(
      names = "--expect",
      paramLabel = "NAME=VALUE",
      description = "Set nothing unless this variable has this value; can be repeated")
  private List<String> expected = List.of();

  @Option(
      names = "--expect-absent",
      paramLabel = "NAME",
      description = "Set nothing if this variable exists; can be repeated")
  private List<String> absent = List.of();

  @Option(
      names = "--edit",
      paramLabel = "NAME",
      description =
          "Edit a variable of this scope in $VISUAL or $EDITOR, and save it unless it has changed in the meantime")
  private @Nullable String edited;

  @Mixin private Values variables;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    if (edited == null) set();
    else edit(edited);
  }

  private void set() {
    if (variables.isEmpty())
      throw new Problem.Misuse("Add the variables to set, such as -s amount=20");
    var body = Json.object();
    var values = variables.read();
    var expectedValues = Values.ofPairs(expected);
    var members = new MemberChanges(server, output, key, local, values, expectedValues);
    for (String name : variables.singleNames())
      if (members.resolve(name) && (absent.contains(name) || expectedValues.get(name) != null))
        throw new Problem.Misuse(
            "--expect and --expect-absent take whole variables, not the path '%s'".formatted(name));
    body.set("variables", values);
    body.put("local", local);
    if (!expectedValues.isEmpty()) body.set("expectedVariables", expectedValues);
    if (!absent.isEmpty()) absent.forEach(body.putArray("expectedAbsent")::add);
    var answer = server.put("/element-instances/" + key + "/variables", body);
    report(answer, values.propertyStream().map(Map.Entry::getKey).toList());
  }

  private void edit(String name) {
    if (!variables.isEmpty() || !expected.isEmpty() || !absent.isEmpty())
      throw new Problem.Misuse("Use --edit without other variables and without --expect");
    JsonNode answer = new VariableEditor(server, key, name).edit();
    if (answer != null) report(answer, List.of(name));
    else if (!output.tookJson(Json.object())) output.say("Nothing to do: the value is unchanged");
  }

  private void report(JsonNode answer, List<String> names) {
    if (!output.tookJson(answer)) output.say("Set");
    new StaleInputs(server, output).warnOfChange(key, names);
  }
}
