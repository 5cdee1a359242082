package io.skep.adapter.rest.conversion;

import io.skep.converter.DeploymentCheck;
import io.skep.converter.Resource;
import io.skep.domain.expression.ProcessReader;
import java.util.Optional;

/// Validates a converted file with the engine's reader. `skep convert` and `POST /v2/conversions`
/// both use it, so they report the same errors.
public record ReaderCheck(ProcessReader reader) implements DeploymentCheck {

  @Override
  public Optional<String> refusalOf(Resource resource) {
    return switch (reader.read(resource.name(), resource.content())) {
      case ProcessReader.Unreadable(String problems, _) -> Optional.of(problems);
      case ProcessReader.Readable model ->
          model.objections().stream().map(ProcessReader.Objection::text).reduce(String::concat);
      case ProcessReader.Decisions _, ProcessReader.Document _ -> Optional.empty();
    };
  }
}
