package io.skep.mover.skep;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.Refusal;
import io.skep.api.Search;
import io.skep.api.model.DeployedFile;
import io.skep.api.model.ProcessInstance;
import io.skep.mover.deploy.Catalog;
import io.skep.mover.source.Candidate;
import io.skep.mover.source.Control;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.DocumentReferences;
import io.skep.mover.source.InstanceTree;
import io.skep.mover.source.Notes;
import io.skep.mover.source.Reading;
import io.skep.mover.source.Source;
import io.skep.mover.source.StagingPolicy;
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

  /// `null` until the deployments are read.
  private volatile @Nullable Catalog catalog;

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
    Catalog read = Catalog.of(api);
    catalog = read;
    return read.deployments();
  }

  @Override
  public List<String> modelLosses(List<Deployment> chosen) {
    Catalog read = catalog;
    return read == null ? List.of() : read.losses(chosen);
  }

  @Override
  public List<StagingPolicy> stagingPolicies() {
    Catalog read = catalog;
    return read == null ? List.of() : read.stagingPolicies();
  }

  @Override
  public long count() {
    long counted = new Search("process-instances").matching(filter).count(api);
    // A search counts some thousands. To list them all is little beside their export.
    return counted >= 0 ? counted : instances().count();
  }

  @Override
  public Stream<Candidate> instances() {
    return new Search("process-instances")
        .matching(filter).sorted("processInstanceKey", "ASC").stream(api, ProcessInstance::new)
            .map(item -> candidate(item.processInstanceKey()));
  }

  /// Whether another endpoint belongs to this cluster, or to one restored from its backup. A
  /// cluster reports no ID, but no other cluster has deployed its first file in the same
  /// millisecond.
  public boolean isSameAs(Endpoint other) {
    if (api.base().equals(other.base())) return true;
    DeployedFile first = firstFile(api);
    return first != null && first.equals(firstFile(other));
  }

  private static @Nullable DeployedFile firstFile(Endpoint cluster) {
    try {
      return new Search("deployed-files")
          .sorted("resourceKey", "ASC")
          .first(cluster, DeployedFile::new);
    } catch (Refusal _) {
      return null;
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
    InstanceTree tree = InstanceTree.of(instance);
    for (InstanceTree.Part part : tree.parts())
      if (part.hasActivatedJob())
        notes.read(
            part.elementId(),
            "A worker has activated the job. It can be activated here after the job timeout");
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
    String id = Endpoint.encoded(DocumentReferences.id(reference));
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
    addLoss(losses, new Search("messages").without("endDate"), "Buffered messages");
    addLoss(losses, new Search("cluster-variables"), "Cluster variables");
    return losses;
  }

  private void addLoss(List<String> losses, Search search, String what) {
    String text = what + " stay at the source: it has ";
    try {
      long count = search.count(api);
      if (count != 0) losses.add(text + (count < 0 ? "many" : Long.toString(count)));
    } catch (Refusal _) {
      losses.add(text + "an unknown number");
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
