package io.skep.mover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.mover.Outcome.Fault;
import io.skep.mover.deploy.Name;
import io.skep.mover.deploy.Placement;
import io.skep.mover.deploy.Version;
import io.skep.mover.model.Outline;
import io.skep.mover.source.InstanceTree;
import io.skep.mover.source.InstanceTree.Part;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Gives an instance the tenant and the versions that its own have here. Once all files are added,
/// any thread may use it.
final class Renaming {
  private final Target target;
  private final @Nullable String sourceName;
  private final boolean keepsVersions;
  private final Map<Version, Placement> files = new HashMap<>();
  private final Map<Version, Outline> outlines = new ConcurrentHashMap<>();

  /// @param keepsVersions whether the source has no models, and so speaks of those that are here
  Renaming(Target target, @Nullable String sourceName, boolean keepsVersions) {
    this.target = target;
    this.sourceName = sourceName;
    this.keepsVersions = keepsVersions;
  }

  void add(Placement placed) {
    if (placed.state() != Placement.State.KEPT_NEWEST)
      for (Version version : Version.of(placed.tenantId(), placed.file()))
        files.put(version, placed);
  }

  void apply(InstanceMove passage) {
    ObjectNode instance = passage.instance;
    String tenant = InstanceTree.tenantOf(instance);
    if (!target.tenant(tenant).equals(tenant)) instance.put("tenantId", target.tenant(tenant));
    if (sourceName != null) instance.put("source", sourceName);
    if (keepsVersions) return;
    InstanceTree tree = InstanceTree.of(instance);
    for (Part part : tree.parts()) if (!part.isMember()) checkElement(passage, tenant, part);
    for (Part part : tree.parts()) {
      if (part.isMember()) renameProcess(passage, tenant, part);
      if (part.form() instanceof ObjectNode form) renameForm(passage, tenant, part, form);
    }
  }

  /// The cluster checks more, but only against a model that is deployed.
  private void checkElement(InstanceMove passage, String tenant, Part part) {
    Version version = version(Name.Kind.PROCESS, tenant, part.member().path("process"));
    Placement placed = files.get(version);
    if (placed == null || placed.state() != Placement.State.WOULD_BE_DEPLOYED) return;
    Outline model =
        outlines.computeIfAbsent(
            version, _ -> Outline.of(placed.file().name(), placed.file().content()));
    String id = part.elementId();
    if (model.find(id.replace("#innerInstance", "")) == null)
      passage.faults.add(
          new Fault(
              part.path() + ".elementId",
              "Expected an element of %s, but it has no '%s'".formatted(version, id)));
  }

  private void renameProcess(InstanceMove passage, String tenant, Part part) {
    if (!(part.node().get("process") instanceof ObjectNode process)) return;
    Version version = version(Name.Kind.PROCESS, tenant, process);
    Placement placed = files.get(version);
    Integer here = placed == null ? null : placed.versions().get(version.name().id());
    if (!process.path("version").isInt()) {
      // The version is selected by a tag, by a key, or as the newest.
      passage.lacksModel |= files.values().stream().anyMatch(Renaming::isMissing);
    } else if (placed != null && here != null) {
      process.put("version", here);
      passage.lacksModel |= isMissing(placed);
    } else {
      String why =
          placed == null
              ? "the source does not have its model"
              : "'%s' is refused: %s"
                  .formatted(placed.file().name(), String.join("; ", placed.faults()));
      passage.faults.add(
          new Fault(part.path() + ".process", "Expected %s, but %s".formatted(version, why)));
    }
  }

  private void renameForm(InstanceMove passage, String tenant, Part part, ObjectNode form) {
    Version version = version(Name.Kind.FORM, tenant, form);
    Placement placed = files.get(version);
    Integer here = placed == null ? null : placed.versions().get(version.name().id());
    if (placed != null && here != null) {
      form.put("version", here);
      passage.lacksModel |= isMissing(placed);
    } else if (form.remove("version") != null) {
      passage.notes.workedOut(
          part.elementId(),
          "The task uses the latest version of its form, because %s was not imported"
              .formatted(version));
    }
  }

  private static boolean isMissing(Placement placed) {
    return placed.state() == Placement.State.WOULD_BE_DEPLOYED;
  }

  /// Adds those of the processes and forms that an instance names.
  static void addVersions(ObjectNode instance, Set<Version> versions) {
    String tenant = InstanceTree.tenantOf(instance);
    for (Part part : InstanceTree.of(instance).parts()) {
      versions.add(version(Name.Kind.PROCESS, tenant, part.member().path("process")));
      if (part.form().isObject()) versions.add(version(Name.Kind.FORM, tenant, part.form()));
    }
  }

  private static Version version(Name.Kind kind, String tenant, JsonNode reference) {
    return new Version(
        new Name(kind, tenant, reference.path("id").asText("")), reference.path("version").asInt());
  }
}
