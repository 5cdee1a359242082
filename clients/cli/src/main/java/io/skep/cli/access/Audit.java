package io.skep.cli.access;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.skep.api.Search;
import io.skep.api.model.AuditLog;
import io.skep.api.model.AuditLogPage;
import io.skep.cli.argument.InstanceFilter;
import io.skep.cli.argument.ScopeFilter;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.connection.Lookups;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.time.Instant;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "audit",
    description = "Lists audit log entries (changes and denied requests), newest first.")
public final class Audit implements Runnable {
  private static final Pattern LABELLED =
      Pattern.compile("([a-z][a-z -]*)(?:: |$)(.*)", Pattern.DOTALL);

  enum Category {
    DEPLOYED_RESOURCES,
    USER_TASKS,
    ADMIN
  }

  @Parameters(
      arity = "0..1",
      paramLabel = "PROCESS",
      description = "Filter by process ID; 'order*' matches a prefix")
  private @Nullable String process;

  @Option(names = "--process", paramLabel = "ID", description = "The same as PROCESS")
  private @Nullable String processOption;

  @Option(names = "--actor", paramLabel = "NAME", description = "Filter by user or client")
  private @Nullable String actor;

  @Option(names = "--instance", paramLabel = "KEY", description = "Filter by process instance key")
  private @Nullable String instance;

  @Option(
      names = "--about",
      paramLabel = "KEY",
      description = "Filter by the key or ID of the affected entity, such as a task, user or group")
  private @Nullable String about;

  @Option(names = "--batch", paramLabel = "KEY", description = "Filter by batch operation key")
  private @Nullable String batch;

  @Option(
      names = "--category",
      paramLabel = "CATEGORY",
      description = "Filter by category: ${COMPLETION-CANDIDATES}")
  private @Nullable Category category;

  @Option(names = "--failed", description = "Show only failed attempts")
  private boolean failed;

  @Option(
      names = "--last",
      paramLabel = "DURATION",
      description = "Show only the most recent period, such as 12h or 7d")
  private @Nullable String last;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of results (default: 50)")
  private int limit = 50;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    Search search =
        new Search("audit-logs")
            .where(
                "processDefinitionId",
                InstanceFilter.processOf(process, ScopeFilter.given("--process", processOption)))
            .where("actorId", actor)
            .where("processInstanceKey", instance)
            .where("entityKey", about)
            .where("batchOperationKey", batch)
            .where("category", category == null ? null : category.name())
            .where("result", failed ? "FAIL" : null)
            .newestFirst("timestamp")
            .thenNewestFirst("auditLogKey")
            .limit(limit);
    if (last != null) {
      long fromMs = Math.max(0, System.currentTimeMillis() - TimeSpans.parse("--last", last));
      search.matching(
          "timestamp",
          JsonNodeFactory.instance
              .objectNode()
              .put("$gte", Instant.ofEpochMilli(fromMs).toString()));
    }
    var answer = search.ask(server, AuditLogPage::new);
    var table = new Table("TIME", "WHO", "ACTION", "KEY", "PROCESS", "RESULT", "DETAILS");
    Set<String> erasures =
        new Lookups(server)
            .erasures(
                answer.items().stream()
                    .filter(entry -> entry.batchOperationType().equals("DELETE_PROCESS_INSTANCE"))
                    .map(AuditLog::batchOperationKey));
    for (var entry : answer.items()) {
      boolean isErasure = erasures.contains(entry.batchOperationKey());
      table.row(
          Output.time(entry.timestamp()),
          entry.actorId(),
          isErasure ? asErasure(action(entry)) : action(entry),
          entry.entityKey(),
          entry.processDefinitionId(),
          result(entry),
          isErasure ? asErasure(details(entry)) : details(entry));
    }
    output.page(answer, answer.page(), table, "No matching audit log entries");
  }

  private static String asErasure(String text) {
    return text.replace("DELETE", "ERASE");
  }

  /// An action that Camunda's API has no type for is named at the start of the description.
  private static @Nullable MatchResult labelOf(AuditLog entry) {
    if (!entry.operationType().equals("UNKNOWN") || !entry.hasEntityDescription()) return null;
    Matcher label = LABELLED.matcher(entry.entityDescription());
    return label.matches() ? label : null;
  }

  private static String action(AuditLog entry) {
    MatchResult label = labelOf(entry);
    return label == null
        ? entry.operationType() + " " + entry.entityType()
        : label.group(1).toUpperCase(Locale.ROOT);
  }

  private static String result(AuditLog entry) {
    if (!entry.hasFailureReason()) return entry.result();
    long times = entry.attempts();
    return entry.failureReason() + (times > 1 ? " (%d times)".formatted(times) : "");
  }

  private static String details(AuditLog entry) {
    MatchResult label = labelOf(entry);
    if (label != null) return label.group(2);
    var details = new StringJoiner("; ");
    if (entry.hasRelatedEntityType())
      details.add(entry.relatedEntityType() + " " + entry.relatedEntityKey());
    if (entry.hasEntityDescription()) details.add(entry.entityDescription());
    if (entry.entityType().equals("BATCH")) details.add(entry.batchOperationType());
    else if (entry.hasBatchOperationKey()) details.add("batch " + entry.batchOperationKey());
    return details.toString();
  }
}
