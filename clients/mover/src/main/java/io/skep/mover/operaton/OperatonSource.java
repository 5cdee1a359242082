package io.skep.mover.operaton;

import static io.skep.mover.operaton.EngineApi.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Refusal;
import io.skep.mover.source.Candidate;
import io.skep.mover.source.Control;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.Scope;
import io.skep.mover.source.Settings;
import io.skep.mover.source.Source;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One engine of Operaton or Camunda 7.
final class OperatonSource implements Source {
  private static final String ROOTS =
      "/process-instance?rootProcessInstances=true&sortBy=instanceId&sortOrder=asc";
  private static final int MAX_LISTINGS = 4;

  private final EngineApi api;
  private final Models models;
  private final Scope scope;
  private final Consumer<String> status;
  private final Values values;
  private final InstanceReader reader;
  private @Nullable Set<String> ids;

  OperatonSource(EngineApi api, Models models, Settings settings, InstantSource clock) {
    this.api = api;
    this.models = models;
    scope = settings.scope();
    status = settings.status();
    values = new Values(api, settings.has(OperatonKind.STARTER));
    reader = new InstanceReader(api, values, models::definitionOf, settings.evaluator(), clock);
  }

  @Override
  public String name() {
    return "the engine at " + api.address();
  }

  @Override
  public List<Deployment> deployments() {
    return models.read();
  }

  @Override
  public long count() {
    return ids().size();
  }

  @Override
  public Stream<Candidate> instances() {
    return ids().stream().map(id -> new Candidate(id, () -> reader.read(id)));
  }

  private Set<String> ids() {
    if (ids != null) return ids;
    var found = new LinkedHashSet<String>();
    if (!scope.instanceIds().isEmpty())
      for (String id : scope.instanceIds())
        list(EngineApi.path(ROOTS + "&processInstanceIds=%s", id), found);
    else if (!scope.processIds().isEmpty())
      for (String id : scope.processIds())
        list(EngineApi.path(ROOTS + "&processDefinitionKey=%s", id), found);
    else list(ROOTS, found);
    ids = found;
    return found;
  }

  /// Paging uses offsets, so an instance that ends meanwhile makes the listing skip another. A list
  /// with several pages is therefore read again until it has nothing new.
  private void list(String query, Set<String> found) {
    for (int listing = 0; listing < MAX_LISTINGS; listing++) {
      int before = found.size();
      int pages = api.each(query, instance -> add(instance, found));
      if (pages == 1 || found.size() == before) return;
    }
  }

  private void add(JsonNode instance, Set<String> found) {
    String id = text(instance, "id");
    // One of a version that was deployed during this run is listed, to be refused by its reading.
    String processId = models.processIdOf(instance);
    if (scope.includes(processId, EngineApi.tenantOf(instance), id)
        && found.add(id)
        && found.size() % 1_000 == 0) status.accept("Listing instances: " + found.size());
  }

  @Override
  public @Nullable InputStream document(JsonNode reference) {
    byte[] bytes = values.document(reference);
    return bytes == null ? null : new ByteArrayInputStream(bytes);
  }

  @Override
  public List<String> losses() {
    var losses = new ArrayList<>(models.warnings());
    count("/case-instance/count?active=true", "Running CMMN cases stay at the source", losses);
    count("/batch/count", "Batches that have not ended stay at the source", losses);
    count(
        "/process-definition/count?suspended=true",
        "Versions of processes that are suspended at the source can be started here",
        losses);
    count(
        "/job-definition/count?suspended=true",
        "Job definitions that are suspended at the source run here",
        losses);
    return losses;
  }

  private void count(String path, String sentence, List<String> losses) {
    try {
      long count = api.get(path).path("count").asLong();
      if (count > 0) losses.add(sentence + ": " + count);
    } catch (Refusal _) {
      // An engine without CMMN has no tables for it. All instances are moved by now.
    }
  }

  @Override
  public Control control() {
    return api;
  }

  @Override
  public void close() {
    api.close();
  }
}
