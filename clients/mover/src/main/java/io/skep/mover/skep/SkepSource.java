package io.skep.mover.skep;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.mover.deploy.Catalog;
import io.skep.mover.http.Endpoint;
import io.skep.mover.http.Pages;
import io.skep.mover.http.Refusal;
import io.skep.mover.source.Candidate;
import io.skep.mover.source.Control;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.InstanceTree;
import io.skep.mover.source.Json;
import io.skep.mover.source.Notes;
import io.skep.mover.source.Reading;
import io.skep.mover.source.Source;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A Skep, read by its searches and its exports.
public final class SkepSource implements Source {
  /// What instances call their source unless the user names it.
  public static final String USUAL_NAME = "skep";

  private final Endpoint api;
  private final SkepApi instances;
  private final String sourceName;
  private final ObjectNode filter = Json.object();

  /// @param api at `/v2`; closed with this
  /// @param selection a filter of process instances
  public SkepSource(Endpoint api, String sourceName, ObjectNode selection) {
    this.api = api;
    this.sourceName = sourceName;
    instances = new SkepApi(api);
    filter.putObject("state").putArray("$in").add("ACTIVE").add("SUSPENDED");
    filter.putObject("parentProcessInstanceKey").put("$exists", false);
    // Both may name the same property.
    if (!selection.isEmpty()) filter.putArray("$or").add(selection);
  }

  @Override
  public String name() {
    return "Skep at " + api.base().toString().replaceFirst("/v2$", "");
  }

  @Override
  public List<Deployment> deployments() {
    return Catalog.of(api).deployments();
  }

  @Override
  public long count() {
    long counted = Pages.count(api, "process-instances", filter);
    // A search counts some thousands. To list them all is little beside their export.
    return counted >= 0 ? counted : instances().count();
  }

  @Override
  public Stream<Candidate> instances() {
    return Pages.of(api, "process-instances", filter, "processInstanceKey")
        .map(item -> candidate(item.path("processInstanceKey").asText()));
  }

  /// Whether another address is of this cluster, or of one that was restored from its backup. A
  /// cluster tells no id, but no other has deployed its first file in the same millisecond.
  public boolean isSameAs(Endpoint other) {
    if (api.base().equals(other.base())) return true;
    JsonNode first = firstFile(api);
    return first.isObject() && first.equals(firstFile(other));
  }

  private static JsonNode firstFile(Endpoint cluster) {
    ObjectNode body = Json.object();
    body.putArray("sort").addObject().put("field", "resourceKey").put("order", "ASC");
    body.putObject("page").put("limit", 1);
    try {
      return cluster.post("/deployed-files/search", body).at("/items/0");
    } catch (Refusal _) {
      return MissingNode.getInstance();
    }
  }

  /// Needs no history.
  public Candidate candidate(String key) {
    return new Candidate(key, () -> read(key));
  }

  private @Nullable Reading read(String key) {
    ObjectNode instance = instances.export(key, sourceName);
    if (instance == null) return null;
    var notes = new Notes();
    for (InstanceTree.Part part : InstanceTree.of(instance).parts())
      if (part.node().path("job").path("state").asText().equals("ACTIVATED"))
        notes.read(
            part.node().path("elementId").asText(""),
            "A worker has the job. It is handed out here when that worker's time is over");
    return new Reading(instance, notes);
  }

  @Override
  public @Nullable InputStream document(JsonNode reference, String tenantId) {
    try {
      return download(reference, "?tenantId=" + Endpoint.encoded(tenantId));
    } catch (Refusal e) {
      // Multi-tenancy was switched off after the instance began.
      if (e.status() == 400) return document(reference);
      throw e;
    }
  }

  @Override
  public @Nullable InputStream document(JsonNode reference) {
    return download(reference, "");
  }

  private @Nullable InputStream download(JsonNode reference, String query) {
    String id = Endpoint.encoded(reference.path("documentId").asText());
    try {
      return new ByteArrayInputStream(api.bytes("/documents/" + id + query));
    } catch (Refusal e) {
      if (e.status() == 404) return null;
      throw e;
    }
  }

  @Override
  public List<String> losses() {
    var losses = new ArrayList<String>();
    ObjectNode kept = Json.object();
    kept.putObject("endDate").put("$exists", false);
    addLoss(losses, "messages", kept, "Buffered messages stay at the source: it has %s");
    addLoss(
        losses,
        "cluster-variables",
        Json.object(),
        "Cluster variables stay at the source: it has %s");
    return losses;
  }

  private void addLoss(List<String> losses, String entity, ObjectNode which, String text) {
    try {
      long count = Pages.count(api, entity, which);
      if (count != 0) losses.add(text.formatted(count < 0 ? "many" : Long.toString(count)));
    } catch (Refusal _) {
      losses.add(text.formatted("not told how many"));
    }
  }

  @Override
  public Control control() {
    return instances;
  }

  @Override
  public void close() {
    api.close();
  }
}
