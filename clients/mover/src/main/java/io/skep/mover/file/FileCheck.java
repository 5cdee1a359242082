package io.skep.mover.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.mover.deploy.Name;
import io.skep.mover.deploy.Version;
import io.skep.mover.file.Entries.Entry;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.Fingerprints;
import io.skep.mover.source.InstanceTree;
import io.skep.mover.source.ReleaseState;
import io.skep.mover.source.Resource;
import io.skep.mover.source.StagingPolicy;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The first reading of a file: is it whole, and is each thing in it once? What an instance says of
/// itself is for the cluster to check.
final class FileCheck {
  private final Entries entries;
  private final Consumer<ObjectNode> instanceSink;
  private final BiConsumer<String, byte[]> documentSink;
  private final List<Deployment> deployments = new ArrayList<>();
  private final List<StagingPolicy> policies = new ArrayList<>();
  private final Fingerprints instanceLines = new Fingerprints();
  private final Map<Name, Integer> lastVersions = new HashMap<>();
  private final Map<Name, Integer> lastWithheld = new HashMap<>();
  private long documents;
  private boolean hasHeader;

  FileCheck(
      Entries entries, Consumer<ObjectNode> instanceSink, BiConsumer<String, byte[]> documentSink) {
    this.entries = entries;
    this.instanceSink = instanceSink;
    this.documentSink = documentSink;
  }

  static boolean isInstance(JsonNode entry) {
    return entry.has("formatVersion") || entry.has("process");
  }

  /// @throws ClientException with the place of the first fault
  void run() {
    Entry entry = entries.next();
    if (entry == null) throw entries.fault(1, "Expected instances, but the file is empty");
    hasHeader = entry.json().path("format").asText().equals(Kinds.FORMAT);
    if (hasHeader) {
      checkHeader(entry);
      entry = entries.next();
    }
    for (; entry != null; entry = entries.next()) {
      ObjectNode json = entry.json();
      if (isInstance(json)) addInstance(entry);
      else if (!hasHeader) throw foreign(entry);
      else if (json.has(Kinds.DEPLOYMENT)) addDeployment(entry, Kinds.DEPLOYMENT);
      else if (json.has(Kinds.RELEASE)) addDeployment(entry, Kinds.RELEASE);
      else if (json.has(Kinds.STAGING_POLICY)) addPolicy(entry);
      else if (json.has(Kinds.DOCUMENT)) addDocument(entry);
      else if (json.has(Kinds.END)) {
        checkEnd(entry);
        return;
      } else throw foreign(entry);
    }
    if (hasHeader)
      throw entries.fault(
          entries.line(),
          "Expected a last line with \"end\" after this one, but there is none. The file is truncated: export or copy it again");
  }

  List<Deployment> deployments() {
    return deployments;
  }

  List<StagingPolicy> policies() {
    return policies;
  }

  /// Without a header, a file that is truncated between two lines looks complete.
  boolean hasHeader() {
    return hasHeader;
  }

  private ClientException foreign(Entry entry) {
    var names = entry.json().propertyStream().map(Map.Entry::getKey).limit(4).toList();
    String hint =
        entry.json().has("valueType")
            ? ". To import records, use skep instance import --from records"
            : "";
    return entries.fault(
        entry.line(),
        "Expected %s, but it is an object with %s%s"
            .formatted(
                hasHeader
                    ? "an instance, a deployment, a document or the end"
                    : "an instance, or the first line of skep instance export",
                names.isEmpty() ? "nothing" : names,
                hint));
  }

  private void checkHeader(Entry entry) {
    JsonNode version = entry.json().path("version");
    if (!version.isInt() || version.asInt() != Kinds.VERSION)
      throw entries.fault(
          entry,
          "$.version",
          "Expected %d, but it is '%s'. Import it with the version of Skep that has written it"
              .formatted(Kinds.VERSION, version.asText()));
  }

  private void checkEnd(Entry entry) {
    checkCount(entry, "instances", instanceLines.size());
    checkCount(entry, "deployments", deployments.size());
    checkCount(entry, "documents", documents);
    Entry more = entries.next();
    if (more != null)
      throw entries.fault(
          more.line(),
          "Expected nothing after the end, but there is more. Import each file separately");
  }

  private void checkCount(Entry entry, String kind, long found) {
    JsonNode told = entry.json().path(Kinds.END).path(kind);
    if (!told.isIntegralNumber() || told.asLong() != found)
      throw entries.fault(
          entry,
          "$.end." + kind,
          "Expected the number of %s in the file, %d, but it is '%s'. Lines were removed or added; correct the number if that is intended"
              .formatted(kind, found, told.asText()));
  }

  private void addInstance(Entry entry) {
    ObjectNode json = entry.json();
    String id = json.path("id").asText("");
    if (id.isEmpty())
      throw entries.fault(entry, "$.id", "Expected the instance's ID, but it has none");
    String whole = InstanceTree.tenantOf(json) + "\n" + json.path("source").asText() + "\n" + id;
    int before = instanceLines.add(whole, entry.line());
    if (before != 0)
      throw entries.fault(
          entry,
          "$.id",
          "Expected each instance once, but '%s' is in line %d too".formatted(id, before));
    instanceSink.accept(json);
  }

  private void addDocument(Entry entry) {
    JsonNode document = entry.json().path(Kinds.DOCUMENT);
    documentSink.accept(
        text(entry, "$.document", document, "documentId"), bytes(entry, "$.document", document));
    documents++;
  }

  private void addPolicy(Entry entry) {
    JsonNode policy = entry.json().path(Kinds.STAGING_POLICY);
    String processId = text(entry, "$." + Kinds.STAGING_POLICY, policy, "processId");
    policies.add(new StagingPolicy(InstanceTree.tenantOf(policy), processId));
  }

  private void addDeployment(Entry entry, String kind) {
    JsonNode deployment = entry.json().path(kind);
    String tenantId = InstanceTree.tenantOf(deployment);
    JsonNode files = deployment.path("files");
    if (!files.isArray() || files.isEmpty())
      throw entries.fault(
          entry, "$." + kind + ".files", "Expected a list of files, but got something else");
    boolean isWithheld = deployment.path("isWithheld").booleanValue();
    Map<Name, Integer> last = isWithheld ? lastWithheld : lastVersions;
    var resources = new ArrayList<Resource>();
    for (int i = 0; i < files.size(); i++) {
      String path = "$." + kind + ".files[" + i + "]";
      Resource file = file(entry, path, files.get(i));
      for (Version version : Version.of(tenantId, file)) {
        Integer before = last.put(version.name(), version.number());
        if (before != null && before >= version.number())
          throw entries.fault(
              entry,
              path + ".versions",
              "Expected versions in ascending order, but %s follows version %d"
                  .formatted(version, before));
      }
      resources.add(file);
    }
    ReleaseState release = isWithheld ? null : ReleaseState.PLAIN;
    if (kind.equals(Kinds.RELEASE))
      release =
          ReleaseStates.read(
              deployment, (path, text) -> entries.fault(entry, "$." + kind + "." + path, text));
    deployments.add(new Deployment(tenantId, resources, release));
  }

  private Resource file(Entry entry, String path, JsonNode file) {
    var versions = new LinkedHashMap<String, Integer>();
    for (var each : file.path("versions").properties()) {
      if (!each.getValue().isInt() || each.getValue().asInt() < 1)
        throw entries.fault(
            entry,
            path + ".versions." + each.getKey(),
            "Expected a version of 1 or higher, but it is " + each.getValue());
      versions.put(each.getKey(), each.getValue().asInt());
    }
    byte[] content =
        file.has("base64")
            ? bytes(entry, path, file)
            : text(entry, path, file, "text").getBytes(UTF_8);
    return new Resource(text(entry, path, file, "name"), content, versions)
        .withRules(file.has("rules") ? text(entry, path, file, "rules") : null);
  }

  private byte[] bytes(Entry entry, String path, JsonNode object) {
    try {
      return Base64.getDecoder().decode(text(entry, path, object, "base64"));
    } catch (IllegalArgumentException e) {
      throw entries.fault(entry, path + ".base64", "Expected Base64, but: " + e.getMessage());
    }
  }

  private String text(Entry entry, String path, JsonNode object, String member) {
    if (object.path(member).isTextual()) return object.path(member).asText();
    throw entries.fault(entry, path + "." + member, "Expected a string, but there is none");
  }
}
