package io.skep.partition.resources;

import io.skep.domain.engine.process.deployment.ProcessSummary;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.StartForm;
import java.util.Map;
import java.util.Optional;

/// The [ProcessReader] for a broker's engines. It reuses the models that any partition has parsed.
record CachingReader(ProcessReader reader, SharedDefinitions definitions, SharedSummaries summaries)
    implements ProcessReader {

  @Override
  public Reading read(String resourceName, byte[] content) {
    return definitions.read(new Resource(resourceName, content), reader);
  }

  @Override
  public Resource share(Resource file) {
    return definitions.share(file);
  }

  @Override
  public Map<String, ProcessSummary> summarize(Resource file) {
    return summaries.of(file, reader);
  }

  @Override
  public Optional<String> scanVersionTag(Resource file, String bpmnProcessId) {
    return reader.scanVersionTag(file, bpmnProcessId);
  }

  @Override
  public Optional<StartForm> startForm(Resource file, String bpmnProcessId) {
    return reader.startForm(file, bpmnProcessId);
  }

  @Override
  public Expression readExpression(String text) {
    return reader.readExpression(text);
  }
}
