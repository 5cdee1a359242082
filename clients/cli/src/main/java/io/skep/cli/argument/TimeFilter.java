package io.skep.cli.argument;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.ProcessDefinitionPage;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Options for what statistics over time count: the period, the version and the tenant.
public final class TimeFilter {
  @Option(
      names = "--last",
      paramLabel = "DURATION",
      description = "Length of the period, such as 12h (default: 7d)")
  private @Nullable String last;

  @Option(
      names = "--from",
      paramLabel = "TIME",
      description =
          "Start of the period in UTC, such as 2026-03-01 or 2026-03-01T09:00; replaces --last")
  private @Nullable String from;

  @Option(names = "--to", paramLabel = "TIME", description = "End of the period (default: now)")
  private @Nullable String to;

  @Mixin private CalendarPeriod calendar;

  @Option(names = "--version", paramLabel = "N", description = "Filter by process version")
  private @Nullable Long version;

  @Option(names = "--tenant", paramLabel = "ID", description = "Filter by tenant ID")
  private @Nullable String tenant;

  /// Epoch milliseconds; the end is not included.
  public record Period(long fromMs, long toMs) {}

  /// Whether the period's start was typed, and so must not be rounded.
  public boolean hasStart() {
    return from != null || calendar.isSet();
  }

  public Period period() {
    Period named = calendar.read();
    if (named != null && (from != null || to != null || last != null))
      throw new Problem.Misuse("Use either --period or --from, --to and --last, not both");
    if (named != null) return named;
    if (from != null && last != null)
      throw new Problem.Misuse("Use either --from or --last, not both");
    long toMs = to == null ? System.currentTimeMillis() : time("--to", to);
    long fromMs =
        from != null
            ? time("--from", from)
            : Math.max(0, toMs - TimeSpans.parse("--last", last == null ? "7d" : last));
    return new Period(fromMs, toMs);
  }

  private static long time(String option, String text) {
    return TimeArguments.past(option, text, Instant.now()).toEpochMilli();
  }

  /// The body of a request.
  ///
  /// @param process `null` for all
  public ObjectNode request(Server server, @Nullable String process, Period period) {
    ObjectNode body = Json.object();
    ObjectNode filter = body.putObject("filter");
    filter.put("from", Instant.ofEpochMilli(period.fromMs).toString());
    filter.put("to", Instant.ofEpochMilli(period.toMs).toString());
    if (process != null) filter.put("processDefinitionId", process);
    if (tenant != null) filter.put("tenantId", tenant);
    if (version != null) filter.put("processDefinitionKey", key(server, process, version));
    return body;
  }

  private String key(Server server, @Nullable String process, long version) {
    if (process == null) throw new Problem.Misuse("Add a process ID to use --version");
    var found =
        new Search("process-definitions")
            .where("processDefinitionId", process)
            .where("tenantId", tenant)
            .whereNumber("version", version)
            .ask(server, ProcessDefinitionPage::new)
            .items();
    if (found.size() == 1) return found.getFirst().processDefinitionKey();
    throw new Problem(
        "Cannot select version %d of '%s': %s"
            .formatted(
                version,
                process,
                found.isEmpty() ? "there is none" : "several tenants have one: add --tenant"));
  }
}
