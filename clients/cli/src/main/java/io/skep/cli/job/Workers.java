package io.skep.cli.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "workers",
    description = "Lists job types with their backlog, rate and failures, and who asks for them.")
public final class Workers implements Runnable {
  @Parameters(
      arity = "0..1",
      paramLabel = "TYPE",
      description = "Only this type, with each of its workers")
  private @Nullable String type;

  @Option(
      names = "--minutes",
      paramLabel = "N",
      description = "How far back completed and failed jobs are counted: 15")
  private int minutes = 15;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    String only = type == null ? "" : "&jobType=" + URLEncoder.encode(type, StandardCharsets.UTF_8);
    JsonNode answer = server.get("/workers?minutes=" + minutes + only);
    if (output.tookJson(answer)) return;
    JsonNode items = answer.path("items");
    if (items.isEmpty()) {
      output.say("There are no such jobs, and nobody asks for any");
      return;
    }
    var table =
        new Table(
            "TYPE",
            "BACKLOG",
            "OLDEST",
            "ACTIVE",
            "INCIDENTS",
            "DONE/MIN",
            "FAILED",
            "WORKERS",
            "LAST SEEN");
    for (JsonNode item : items) table.row(row(item));
    output.table(table);
    if (type != null) showPollers(items);
    for (JsonNode item : items)
      if (item.path("leased").asLong() > 0)
        output.say(
            "Jobs of '%s' that wait for a worker with leases: %d",
            name(item), item.path("leased").asLong());
    var controls = new JobControls(server);
    for (JsonNode item : items) {
      String control =
          controls.ofType(item.path("jobType").asText(), item.path("tenantId").asText());
      if (!control.isEmpty()) output.say("'%s' is %s", name(item), control);
    }
    if (!answer.path("isComplete").asBoolean()) {
      output.say("Not all workers are known: there are too many, or a broker is away");
      return;
    }
    for (JsonNode item : items)
      if (lacksWorker(item))
        output.say("Nobody asks for '%s'%s", name(item), nearest(item.path("nearest")));
  }

  /// The jobs of user tasks wait for people.
  private static boolean lacksWorker(JsonNode item) {
    return item.path("backlog").asLong() > 0
        && !item.path("isAskedFor").asBoolean()
        && !item.path("jobType").asText().equals("io.camunda.zeebe:userTask");
  }

  private List<String> row(JsonNode item) {
    var workers = new LinkedHashSet<String>();
    for (JsonNode poller : item.path("pollers")) workers.add(worker(poller));
    return List.of(
        name(item),
        Output.text(item, "backlog"),
        age(item.path("oldestCreationTime")),
        Output.text(item, "active"),
        Output.text(item, "incidents"),
        String.format(Locale.ROOT, "%.1f", item.path("completed").asDouble() / minutes),
        Output.text(item, "failed"),
        String.join(", ", workers),
        Output.text(item.path("pollers").path(0), "lastSeen"));
  }

  private void showPollers(JsonNode items) {
    var table = new Table("WORKER", "TYPE", "ASKS BY", "OPEN", "LAST SEEN");
    for (JsonNode item : items)
      for (JsonNode poller : item.path("pollers"))
        table.row(
            worker(poller),
            name(item),
            Output.text(poller, "kind"),
            Output.text(poller, "open"),
            Output.text(poller, "lastSeen"));
    if (table.isEmpty()) return;
    output.say("");
    output.table(table);
  }

  private static String worker(JsonNode poller) {
    String name = poller.path("worker").asText();
    return name.isEmpty() ? "(unnamed)" : name;
  }

  private static String name(JsonNode item) {
    String tenant = item.path("tenantId").asText();
    return item.path("jobType").asText() + (tenant.equals("<default>") ? "" : " (" + tenant + ")");
  }

  private static String nearest(JsonNode nearest) {
    return nearest.isObject()
        ? "; the nearest type that somebody asks for is '%s'".formatted(name(nearest))
        : "";
  }

  private static String age(JsonNode time) {
    if (!time.isTextual()) return "";
    long seconds =
        Math.max(0, Duration.between(Instant.parse(time.asText()), Instant.now()).toSeconds());
    if (seconds < 120) return seconds + " s";
    if (seconds < 7_200) return seconds / 60 + " min";
    return seconds < 172_800 ? seconds / 3_600 + " h" : seconds / 86_400 + " d";
  }
}
