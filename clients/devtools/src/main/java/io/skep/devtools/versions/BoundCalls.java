package io.skep.devtools.versions;

import io.skep.api.model.DeployedFile;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.StaticText;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds the call activities of deployed versions that are bound to a deployment or a version tag.
/// It downloads each version's file once.
final class BoundCalls {
  private final Server server;
  private final ProcessReader reader;
  private final Map<String, List<Call>> byVersionKey = new HashMap<>();

  /// The last file and its processes, because the next version may have the same file.
  private byte[] file = {};

  private List<ProcessModel> models = List.of();

  /// @param processId `null` if an expression computes it
  record Call(@Nullable String processId, Binding binding) {}

  BoundCalls(Server server, ProcessReader reader) {
    this.server = server;
    this.reader = reader;
  }

  /// @throws Problem if the file cannot be read
  List<Call> of(DeployedFile version) {
    return byVersionKey.computeIfAbsent(
        version.resourceKey(),
        _ ->
            modelOf(version).elements().stream()
                .filter(CallActivity.class::isInstance)
                .map(CallActivity.class::cast)
                .filter(call -> call.binding().kind() != Binding.Kind.LATEST)
                .map(BoundCalls::of)
                .toList());
  }

  private static Call of(CallActivity call) {
    return new Call(call.processId() instanceof StaticText id ? id.text() : null, call.binding());
  }

  private ProcessModel modelOf(DeployedFile version) {
    byte[] content = server.file("/deployed-files/%s/content".formatted(version.resourceKey()));
    if (!Arrays.equals(content, file)) {
      file = content;
      models =
          reader.read(version.resourceName(), content) instanceof ProcessReader.Readable readable
              ? readable.processes()
              : List.of();
    }
    for (ProcessModel model : models)
      if (model.bpmnProcessId().equals(version.resourceId())) return model;
    throw new Problem(
        "Cannot read version %d of %s to find the versions that it calls. Use the CLI of the cluster's release. Nothing was changed"
            .formatted(version.version(), Table.whole(version.resourceId())));
  }
}
