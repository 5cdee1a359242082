package io.skep.mover.camunda8.search;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.Refusal;
import io.skep.api.Search;
import io.skep.mover.camunda8.draft.Draft;
import io.skep.mover.camunda8.draft.InstanceWriter;
import io.skep.mover.camunda8.draft.Library;
import io.skep.mover.camunda8.draft.Model;
import io.skep.mover.camunda8.search.InstanceSearch.Abilities;
import io.skep.mover.source.Candidate;
import io.skep.mover.source.Control;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.Evaluator;
import io.skep.mover.source.Notes;
import io.skep.mover.source.Reading;
import io.skep.mover.source.Scope;
import io.skep.mover.source.Settings;
import io.skep.mover.source.Source;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Camunda 8.8 or newer, read by its searches. They lag behind its engine, and each by itself, so
/// an instance is read until two turns agree.
final class SearchSource implements Source {
  private static final String INSTANCES = "process-instances";
  private static final int MAX_TURNS = 10;
  private static final Duration PAUSE = Duration.ofMillis(300);

  private final Endpoint api;
  private final Searches searches;
  private final Evaluator evaluator;
  private final Abilities abilities;
  private final Library library;
  private final ObjectNode filter = Json.object();

  /// @param api at `/v2`; closed with this
  /// @throws ClientException if it has no searches
  SearchSource(Endpoint api, Settings settings) {
    this.api = api;
    searches = new Searches(api);
    evaluator = settings.evaluator();
    if (!searches.has("jobs"))
      throw new ClientException(
          "Expected Camunda 8.8 or newer at %s, but it has no job search. For older versions, use --from elasticsearch or --from records"
              .formatted(api.base()));
    abilities =
        new Abilities(
            searches.has("element-instances/wait-states"),
            searches.has("correlated-message-subscriptions"));
    settings.status().accept("Reading models");
    library = SearchedFiles.read(searches);
    // Suspension came with wait states, and the versions before refuse its name.
    among("state", abilities.hasWaitStates() ? List.of("ACTIVE", "SUSPENDED") : List.of("ACTIVE"));
    filter.putObject("parentProcessInstanceKey").put("$exists", false);
    Scope scope = settings.scope();
    among("processDefinitionId", scope.processIds());
    among("tenantId", scope.tenantIds());
    among("processInstanceKey", scope.instanceIds());
  }

  private void among(String field, List<String> values) {
    if (!values.isEmpty()) values.forEach(filter.putObject(field).putArray("$in")::add);
  }

  static boolean runs(JsonNode instance) {
    String state = instance.path("state").asText();
    return state.equals("ACTIVE") || state.equals("SUSPENDED");
  }

  @Override
  public String name() {
    return "Camunda 8 at " + api.base().toString().replaceFirst("/v2$", "");
  }

  @Override
  public List<Deployment> deployments() {
    return library.deployments();
  }

  @Override
  public long count() {
    return new Search(INSTANCES).matching(filter).count(api);
  }

  @Override
  public Stream<Candidate> instances() {
    return new Search(INSTANCES)
        .matching(filter).sorted("processInstanceKey", "ASC").stream(
                api, item -> item.path("processInstanceKey").asLong())
            .map(key -> new Candidate(Long.toString(key), () -> read(key)));
  }

  private @Nullable Reading read(long key) {
    Object before = "";
    for (int turn = 1; turn <= MAX_TURNS; turn++) {
      if (turn > 2) LockSupport.parkNanos(PAUSE.toNanos());
      try {
        Reading reading = readOnce(key);
        if (reading == null || reading.instance().equals(before)) return reading;
        before = reading.instance();
      } catch (ClientException.Unavailable e) {
        throw e;
      } catch (ClientException e) {
        if (String.valueOf(e.getMessage()).equals(before)) throw e;
        before = String.valueOf(e.getMessage());
      }
    }
    throw new ClientException(
        "Expected the instance in a wait state, but it changed during each of %d reads. Stop its workers and senders"
            .formatted(MAX_TURNS));
  }

  private @Nullable Reading readOnce(long key) {
    JsonNode item = api.find("/" + INSTANCES + "/" + key);
    if (item == null || !runs(item)) return null;
    var notes = new Notes();
    var writer =
        new InstanceWriter(
            library,
            evaluator,
            called -> draft(api.get("/" + INSTANCES + "/" + called), notes),
            notes);
    return new Reading(writer.write(draft(item, notes)), notes);
  }

  private Draft draft(JsonNode item, Notes notes) {
    Model model = library.model(item.path("processDefinitionKey").asLong());
    if (model != null) return new InstanceSearch(searches, abilities, item, model, notes).read();
    throw new ClientException(
        "Expected version %d of process '%s' among the source's models, but it is not listed"
            .formatted(
                item.path("processDefinitionVersion").asInt(),
                item.path("processDefinitionId").asText()));
  }

  @Override
  public @Nullable InputStream document(JsonNode reference) {
    var query = new ArrayList<String>();
    for (String name : List.of("storeId", "contentHash"))
      if (reference.path(name).isTextual())
        query.add(name + "=" + Endpoint.encoded(reference.path(name).asText()));
    String path = "/documents/" + Endpoint.encoded(reference.path("documentId").asText());
    try {
      return new ByteArrayInputStream(
          api.bytes(query.isEmpty() ? path : path + "?" + String.join("&", query)));
    } catch (Refusal e) {
      if (e.status() == 404 || e.status() == 400) return null;
      throw e;
    }
  }

  @Override
  public List<String> losses() {
    var losses = new ArrayList<>(library.losses());
    losses.add(
        "Buffered messages are not available through /v2, and are not imported: publish them again");
    losses.add("Runtime instructions and cluster variables, if there are any, are not imported");
    return losses;
  }

  @Override
  public @Nullable Control control() {
    return abilities.hasWaitStates() ? new Suspensions(api) : null;
  }

  @Override
  public void close() {
    api.close();
  }
}
