package io.skep.cli.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.RolloutStatus;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options and steps that the promotion and the rollback of one process share.
public final class DefaultChange {
  @Mixin private ProcessArgument process;

  @Option(
      names = "--expect-default",
      paramLabel = "N",
      description =
          "Change nothing unless this is the default version (default: the one that the command reads first)")
  private @Nullable Integer expectedDefault;

  @Mixin private MigrationStep migration;

  /// @param version the default afterward; `null` if the server chooses it
  void run(Direction direction, @Nullable Integer version, ChangingServer server, Output output) {
    migration.check();
    if (migration.isDryRun()) {
      preview(direction, version, server, output);
      return;
    }
    RolloutStatus status = change(direction, version, server);
    int target = status.defaultVersion().version();
    output.progress(
        "%s: version %d is the default of %s"
            .formatted(direction.done(), target, status.processDefinitionId()));
    StatusReport.warn(status.warnings(), output);
    String key = status.defaultVersion().processDefinitionKey();
    migration.run(
        "Version %d is the default of %s".formatted(target, status.processDefinitionId()),
        scope(direction, target, key, status),
        server,
        output);
  }

  private MigrationStep.Scope scope(
      Direction direction, int target, String key, RolloutStatus status) {
    return new MigrationStep.Scope(
        List.of(MigrationTarget.of(process.name(), direction, target, key)),
        "No instances are running in %s versions"
            .formatted(direction == Direction.PROMOTION ? "earlier" : "later"),
        status);
  }

  private RolloutStatus change(
      Direction direction, @Nullable Integer version, ChangingServer server) {
    ProcessName name = process.name();
    ObjectNode body = Json.object();
    if (version != null) body.put("version", version);
    if (expectedDefault != null) body.put("expectedDefaultVersion", expectedDefault);
    // A repeat with an idempotency key must send the same request, but would read the new default.
    if (expectedDefault == null && !server.hasIdempotencyKey()) {
      RolloutStatus seen = name.status(server);
      if (seen.hasDefaultVersion())
        body.put("expectedDefaultVersion", seen.defaultVersion().version());
    }
    var status = new RolloutStatus(server.post(name.path(direction.call()), body));
    if (status.hasDefaultVersion()
        && (version == null || version == status.defaultVersion().version())) return status;
    throw new Problem(
        "The default version has changed again. See '%s'"
            .formatted(name.command("process show-rollout", "")));
  }

  private void preview(
      Direction direction, @Nullable Integer version, Server server, Output output) {
    ProcessName name = process.name();
    RolloutStatus status = name.status(server);
    if (expectedDefault != null && expectedDefault != status.defaultVersion().version())
      throw new Problem(
          "Version %d is not the default of %s. Nothing was changed"
              .formatted(expectedDefault, name.id()));
    int target = direction.target(status, version);
    StatusReport.warn(status.warnings(), output);
    migration.preview(scope(direction, target, name.keyOf(target, server), status), server, output);
  }
}
