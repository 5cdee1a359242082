package io.skep.cli.batch;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.model.BatchDryRun;
import io.skep.api.model.DryRun;
import io.skep.cli.connection.InstanceLookup;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Options of migrations and modifications: the target, one instance or a batch, and whether it is
/// a dry run.
public final class Change {
  @Parameters(
      arity = "0..1",
      paramLabel = "KEY",
      description = "Process instance key or business ID; omit it to use a filter")
  private @Nullable String word;

  private @Nullable Long key;

  @Mixin private Batch batch;

  /// Whether it is for all instances that a filter finds.
  ///
  /// @throws Problem.Misuse unless there is either a key or a filter
  public boolean isBatch() {
    boolean hasFilter = batch.selects(word != null);
    if (!hasFilter) batch.confirmation().checkForKeys(true);
    return hasFilter;
  }

  public boolean isDryRun() {
    return batch.confirmation().isDryRun();
  }

  /// The key of the single instance, which the first call looks up for a business ID.
  public long key(Server server) {
    if (key == null) key = InstanceLookup.key(requireNonNull(word), server);
    return key;
  }

  public @Nullable String process() {
    return batch.filter().process();
  }

  /// Of the process, `null` for all.
  public @Nullable Long version() {
    return batch.filter().version();
  }

  /// Ids of elements belong to one tenant's model, so a change is never for several tenants.
  public String tenant() {
    String tenant = batch.filter().tenant();
    return tenant == null ? "<default>" : tenant;
  }

  /// A body with the filter.
  public ObjectNode batch() {
    ObjectNode filter = batch.filter().read().put("tenantId", tenant());
    return filter.objectNode().set("filter", filter);
  }

  /// A body with the filter, narrowed to the instances that are at one of some elements.
  public ObjectNode batchAt(List<String> elementIds) {
    ObjectNode body = batch();
    ObjectNode filter = body.objectNode();
    elementIds.forEach(filter.putObject("elementId").putArray("$in")::add);
    // `--element` names the same properties.
    filter.put("elementInstanceState", "ACTIVE").putArray("$or").add(body.get("filter"));
    return body.set("filter", filter);
  }

  /// Sends it, and shows the answer.
  ///
  /// @param how what follows "Migrate 3 instances" and "Migrated the instance"
  public void send(Action action, ObjectNode body, String how, Server server, Output output) {
    boolean isDryRun = batch.confirmation().isDryRun();
    if (isBatch() && !isDryRun) {
      batch.run(action, body, how, server, output);
      return;
    }
    if (isBatch()) FilterReading.print(body.path("filter"), output);
    String path = "/process-instances/" + (isBatch() ? "" : key(server) + "/") + action.call();
    JsonNode answer =
        server.post(isDryRun ? path + "/dry-run" : path, batch.confirmation().expecting(body));
    var dryRun = new BatchDryRun(answer);
    if (!output.tookJson(answer)) {
      if (isBatch()) DryRunReport.ofBatch(dryRun, output);
      else if (isDryRun) DryRunReport.ofInstance(new DryRun(answer), output);
      else output.say("%s the instance%s", action == Action.MIGRATE ? "Migrated" : "Modified", how);
    }
    long refused = dryRun.refusedCount();
    if (refused > 0)
      throw new Problem(
          "%d of %s instances would be rejected".formatted(refused, dryRun.selectedCount()));
  }

  /// Splits `SOURCE=TARGET`. The target may be empty.
  ///
  /// @throws Problem.Misuse if there is no source
  public static String[] pair(String text) {
    String[] pair = text.split("=", 2);
    if (pair.length < 2 || pair[0].isEmpty())
      throw new Problem.Misuse("Cannot read '%s'. Use SOURCE=TARGET".formatted(text));
    return pair;
  }

  /// Whether a word is a key. Ids of elements do not begin with a digit.
  public static boolean isKey(String word) {
    return word.matches("[0-9]+");
  }
}
