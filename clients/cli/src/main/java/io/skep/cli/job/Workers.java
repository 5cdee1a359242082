package io.skep.cli.job;

import io.skep.api.model.JobTypeSetting;
import io.skep.api.model.JobTypeWorkers;
import io.skep.api.model.Poller;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "workers",
    description = "Lists job types with their backlog, completion rate, failures and workers.")
public final class Workers implements Runnable {
  @Parameters(
      arity = "0..1",
      paramLabel = "TYPE",
      description = "Job type to show with each of its workers")
  private @Nullable String type;

  @Option(
      names = "--last",
      paramLabel = "DURATION",
      description =
          "Period in which completed and failed jobs are counted, in whole minutes (default: 15m)")
  private @Nullable Duration last;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    String only = type == null ? "" : "&jobType=" + URLEncoder.encode(type, StandardCharsets.UTF_8);
    var answer = new io.skep.api.model.Workers(server.get("/workers?minutes=" + minutes() + only));
    if (output.tookJson(answer)) return;
    var items = answer.items();
    var controls = new JobControls(server);
    List<JobTypeSetting> idle = controlledWithoutJobs(items, controls);
    if (items.isEmpty() && idle.isEmpty()) {
      output.say("No matching jobs or workers");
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
    for (var item : items) addRow(table, item);
    var states = new ArrayList<String>();
    for (var item : items) states.add(state(item, controls, answer.isComplete()));
    for (var item : idle) {
      table.row(name(item.jobType(), item.tenantId()), 0, "", 0, 0, "0.0", 0, "", "");
      states.add(controls.stateOfType(item.jobType(), item.tenantId()));
    }
    table.optionalColumn("STATE", states);
    output.table(table);
    if (type != null) showPollers(items);
    for (var item : items)
      if (item.leased() > 0)
        output.say(
            "Jobs of '%s' that wait for a worker with leases: %d", name(item), item.leased());
    for (var item : items) {
      String control = controls.ofType(item.jobType(), item.tenantId());
      if (!control.isEmpty()) output.say("'%s' is %s", name(item), control);
    }
    if (!answer.isComplete()) {
      output.say(
          "The list of workers is incomplete: there are too many, or a broker is unreachable");
      return;
    }
    for (var item : items)
      if (lacksWorker(item)) output.say("No worker for '%s'%s", name(item), nearest(item));
  }

  private long minutes() {
    if (last == null) return 15;
    if (last.isZero()
        || last.compareTo(Duration.ofDays(7)) > 0
        || !last.equals(Duration.ofMinutes(last.toMinutes())))
      throw new Problem.Misuse("Use whole minutes for --last, up to 7d, such as 5m or 1h");
    return last.toMinutes();
  }

  /// A type can be paused or limited before it has jobs or workers.
  private List<JobTypeSetting> controlledWithoutJobs(
      List<JobTypeWorkers> listed, JobControls controls) {
    Set<String> names = listed.stream().map(Workers::name).collect(Collectors.toSet());
    return controls.controlledTypes().stream()
        .filter(item -> type == null || type.equals(item.jobType()))
        .filter(item -> !names.contains(name(item.jobType(), item.tenantId())))
        .toList();
  }

  /// In the console's words.
  private static String state(JobTypeWorkers item, JobControls controls, boolean isComplete) {
    String control = controls.stateOfType(item.jobType(), item.tenantId());
    String prefix = control.isEmpty() ? "" : control + ", ";
    if (item.isAskedFor()) return prefix + "WORKER CONNECTED";
    if (isForPeople(item)) return prefix + "USER TASKS";
    return prefix + (isComplete ? "NO WORKER" : "UNKNOWN");
  }

  private static boolean lacksWorker(JobTypeWorkers item) {
    return item.backlog() > 0 && !item.isAskedFor() && !isForPeople(item);
  }

  private static boolean isForPeople(JobTypeWorkers item) {
    return item.jobType().equals("io.camunda.zeebe:userTask");
  }

  private void addRow(Table table, JobTypeWorkers item) {
    var workers = new LinkedHashSet<String>();
    for (var poller : item.pollers()) workers.add(worker(poller));
    table.row(
        name(item),
        item.backlog(),
        age(item.oldestCreationTime()),
        item.active(),
        item.incidents(),
        String.format(Locale.ROOT, "%.1f", (double) item.completed() / minutes()),
        item.failed(),
        String.join(", ", workers),
        item.pollers().isEmpty() ? "" : Output.time(item.pollers().getFirst().lastSeen()));
  }

  private void showPollers(List<JobTypeWorkers> items) {
    var table = new Table("WORKER", "TYPE", "MODE", "OPEN", "LAST SEEN");
    for (var item : items)
      for (var poller : item.pollers())
        table.row(
            worker(poller),
            name(item),
            poller.kind(),
            poller.open(),
            Output.time(poller.lastSeen()));
    if (table.isEmpty()) return;
    output.say("");
    output.table(table);
  }

  private static String worker(Poller poller) {
    return poller.worker().isEmpty() ? "(unnamed)" : poller.worker();
  }

  private static String name(JobTypeWorkers item) {
    return name(item.jobType(), item.tenantId());
  }

  private static String name(String type, String tenant) {
    return type + (tenant.equals("<default>") ? "" : " (" + tenant + ")");
  }

  private static String nearest(JobTypeWorkers item) {
    String name = name(item.nearest().jobType(), item.nearest().tenantId());
    boolean isSimilar = item.hasNearest() && !item.nearest().likeness().equals("OTHER");
    return isSimilar ? "; the closest job type with a worker is '" + name + "'" : "";
  }

  private static String age(String time) {
    if (time.isEmpty()) return "";
    long seconds = Math.max(0, Duration.between(Instant.parse(time), Instant.now()).toSeconds());
    if (seconds < 120) return seconds + " s";
    if (seconds < 7_200) return seconds / 60 + " min";
    return seconds < 172_800 ? seconds / 3_600 + " h" : seconds / 86_400 + " d";
  }
}
