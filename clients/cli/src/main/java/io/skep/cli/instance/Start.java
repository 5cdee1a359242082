package io.skep.cli.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.CreatedProcessInstance;
import io.skep.cli.argument.InstanceFilter;
import io.skep.cli.argument.Tenant;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.argument.Values;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "start",
    description = {
      "Starts a process instance.",
      "With --wait, the exit code is 1 if the instance is canceled, gets an incident, or the time runs out. To see an incident, you must be able to read the instance in the history.",
      "With --idempotency-key, or if other instances of the process start within about a second and you give no --business-id, an incident is shown only at the timeout."
    })
public final class Start implements Runnable {
  @Parameters(paramLabel = "PROCESS", description = "Process ID, as in the model")
  private String process;

  @Option(
      names = "--process-version",
      paramLabel = "N",
      description = "Process version (default: the default version, or that of a rollout)")
  private int version = -1;

  @Option(
      names = "--version-tag",
      paramLabel = "TAG",
      description =
          "Use the newest version with this version tag; a staged or rolled-back one only if no other has it")
  private @Nullable String versionTag;

  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      converter = TimeSpans.OrSeconds.class,
      arity = "0..1",
      fallbackValue = "60s",
      preprocessor = OnlyDurations.class,
      description =
          "Wait for the instance to complete and show its variables, or stop at its first incident; 60s if no duration is given")
  private @Nullable Duration waitTime;

  @Option(
      names = {"--business-id", "-b"},
      paramLabel = "ID",
      description = "Your own identifier for the instance, such as an order number")
  private @Nullable String businessId;

  @Option(
      names = "--tag",
      paramLabel = "TAG",
      description = "Tag for the instance; can be repeated up to 10 times")
  private List<String> tags = List.of();

  @Mixin private Values variables;
  @Mixin private Tenant tenant;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    if (version < 1 && version != -1)
      throw new Problem.Misuse("Use a version of 1 or higher, not " + version);
    if (version > 0 && versionTag != null)
      throw new Problem.Misuse("Use either --process-version or --version-tag, not both");
    var body = Json.object();
    body.put("processDefinitionId", process);
    if (version > 0) body.put("processDefinitionVersion", version);
    if (versionTag != null)
      body.put("processDefinitionVersionTag", InstanceFilter.filled("--version-tag", versionTag));
    body.put("tenantId", tenant.id());
    body.set("variables", variables.read());
    if (businessId != null && businessId.isBlank())
      throw new Problem.Misuse("Add a value for --business-id, which is empty");
    if (businessId != null) body.put("businessId", businessId);
    for (String tag : tags) body.withArrayProperty("tags").add(tag);
    var answer = new CreatedProcessInstance(create(body));
    if (output.tookJson(answer)) return;
    output.say(
        "%s %s of %s, version %d",
        waitTime == null ? "Started" : "Ended",
        answer.processInstanceKey(),
        process,
        answer.processDefinitionVersion());
    if (waitTime != null) output.say("%s", answer.variables().toPrettyString());
  }

  /// In `--wait order` the word is the process, whose ID cannot begin with a digit.
  static final class OnlyDurations implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      boolean isAttached = "=".equals(info.get("separator"));
      if (!isAttached && !words.isEmpty() && !isDuration(words.peek(), command))
        words.push(((OptionSpec) option).fallbackValue());
      return false;
    }

    /// `P1D` can be a process ID too, so it is a duration only after the process.
    private static boolean isDuration(String word, CommandSpec command) {
      boolean hasProcess =
          !command.positionalParameters().getFirst().originalStringValues().isEmpty();
      return word.matches("-?\\d.*")
          || (TimeSpans.read(word) != null && (hasProcess || word.startsWith("PT")));
    }
  }

  private JsonNode create(ObjectNode body) {
    if (waitTime == null) return server.post("/process-instances", body);
    body.put("awaitCompletion", true);
    body.put("requestTimeout", waitTime.toMillis());
    // A repeat creates no instance, so a new one would be another caller's.
    Search instances = server.hasIdempotencyKey() ? null : similarInstances();
    return new InstanceWait(server, output, process, waitTime)
        .await(() -> server.post("/process-instances", body), instances);
  }

  private Search similarInstances() {
    var search =
        new Search("process-instances")
            .where("processDefinitionId", process)
            .where("tenantId", tenant.id())
            .without("parentProcessInstanceKey");
    if (version > 0) search.whereNumber("processDefinitionVersion", version);
    if (businessId != null) search.matching("businessId", Json.object().put("$eq", businessId));
    return search;
  }
}
