package io.skep.mover.camunda8.draft;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.mover.camunda8.draft.DeployedFile.Kind;
import io.skep.mover.model.Node;
import io.skep.mover.model.Outline;
import io.skep.mover.model.Tag;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.Resource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// What is deployed at the source. Once all files are added, any thread may use it.
public final class Library {
  private record Link(Kind kind, String extension, String attribute, String word) {}

  private static final List<Link> LINKS =
      List.of(
          new Link(Kind.PROCESS, "calledElement", "processId", "process"),
          new Link(Kind.DECISIONS, "calledDecision", "decisionId", "decision"),
          new Link(Kind.FORM, "formDefinition", "formId", "form"));

  private record Name(Kind kind, String tenantId, String id) {}

  private record Reference(Name name, String word, boolean isBoundToDeployment) {}

  private final NavigableMap<Long, DeployedFile> files = new TreeMap<>();
  private final Map<Long, Model> models = new ConcurrentHashMap<>();
  private final SortedSet<String> missing = new TreeSet<>();
  private final Set<String> replaced = new LinkedHashSet<>();

  /// By the keys of models, the files that are deployed with them in place of others.
  private final Map<Long, Set<DeployedFile>> standIns = new HashMap<>();

  public void add(DeployedFile file) {
    files.put(file.key(), file);
  }

  public boolean has(long key) {
    return files.containsKey(key);
  }

  /// Returns the model of a process definition, or `null` if the source has not provided it.
  public @Nullable Model model(long definitionKey) {
    DeployedFile file = files.get(definitionKey);
    return file == null ? null : models.computeIfAbsent(definitionKey, _ -> new Model(file));
  }

  /// Returns a form's reference in the instance format, or `null` if the source has not provided
  /// it.
  @Nullable ObjectNode form(long key) {
    DeployedFile file = files.get(key);
    return file == null ? null : Json.object().put("id", file.id()).put("version", file.version());
  }

  /// Returns the deployments, oldest first. If the source does not report what was deployed
  /// together, a model is grouped with the files that it is bound to and whose keys are nearest to
  /// its own.
  public List<Deployment> deployments() {
    var groups = new TreeMap<Long, List<DeployedFile>>();
    var told = new HashMap<Long, DeployedFile>();
    var named = new HashMap<Name, List<DeployedFile>>();
    DeployedFile before = null;
    for (DeployedFile file : files.values()) {
      groups.put(file.key(), new ArrayList<>(List.of(file)));
      for (Name name : namesOf(file)) named.computeIfAbsent(name, _ -> new ArrayList<>()).add(file);
      DeployedFile first =
          file.deployment() == 0 ? null : told.putIfAbsent(file.deployment(), file);
      if (first != null) join(groups, first, file);
      else if (file.deployment() == 0 && before != null && isSameFile(before, file))
        join(groups, before, file);
      before = file;
    }
    for (DeployedFile file : files.values())
      for (Reference reference : referencesOf(file)) {
        List<DeployedFile> versions = named.getOrDefault(reference.name(), List.of());
        if (versions.isEmpty())
          missing.add("%s '%s'".formatted(reference.word(), reference.name().id()));
        else if (reference.isBoundToDeployment() && file.deployment() == 0)
          bind(groups, file, reference, versions);
      }
    var deployments = new ArrayList<Deployment>();
    groups.forEach(
        (key, group) -> {
          if (group.getFirst().key() == key) deployments.add(deploymentOf(group));
        });
    return deployments;
  }

  /// Describes the files that models refer to and the source lacks. Call [#deployments] first.
  public List<String> losses() {
    var losses = new ArrayList<>(replaced);
    if (!missing.isEmpty())
      losses.add(
          "The source does not provide these files that its models refer to; deploy them yourself: "
              + String.join(", ", missing));
    return losses;
  }

  /// If every known version belongs to another deployment, the nearest one is deployed again.
  private void bind(
      Map<Long, List<DeployedFile>> groups,
      DeployedFile model,
      Reference reference,
      List<DeployedFile> versions) {
    List<DeployedFile> nearest =
        versions.stream()
            .sorted(Comparator.comparingLong(each -> Math.abs(each.key() - model.key())))
            .toList();
    List<DeployedFile> group = groups.getOrDefault(model.key(), List.of());
    if (group.stream().anyMatch(nearest.getFirst()::isVersionOf)) return;
    for (DeployedFile version : nearest) {
      if (isAnotherBetween(model, version)) continue;
      if (join(groups, model, version)) return;
    }
    standIns.computeIfAbsent(model.key(), _ -> new LinkedHashSet<>()).add(nearest.getFirst());
    replaced.add(
        "The source does not identify the %s '%s' that was deployed with version %d of '%s'. Version %d is used instead"
            .formatted(
                reference.word(),
                reference.name().id(),
                model.version(),
                model.id(),
                nearest.getFirst().version()));
  }

  /// Whether another version of a model was deployed between it and a file.
  private boolean isAnotherBetween(DeployedFile model, DeployedFile file) {
    long from = Math.min(model.key(), file.key());
    long to = Math.max(model.key(), file.key());
    return files.subMap(from, false, to, false).values().stream().anyMatch(model::isVersionOf);
  }

  /// @return false if they cannot be together: a deployment has one version of each thing
  private static boolean join(
      Map<Long, List<DeployedFile>> groups, DeployedFile one, DeployedFile other) {
    List<DeployedFile> into = groups.getOrDefault(one.key(), List.of());
    List<DeployedFile> from = groups.getOrDefault(other.key(), List.of());
    if (from.stream().anyMatch(each -> into.stream().anyMatch(each::isVersionOf))) return false;
    into.addAll(from);
    into.sort(Comparator.comparingLong(DeployedFile::key));
    from.forEach(each -> groups.put(each.key(), into));
    return true;
  }

  private static boolean isSameFile(DeployedFile one, DeployedFile other) {
    return one.tenantId().equals(other.tenantId())
        && one.name().equals(other.name())
        && Arrays.equals(one.content(), other.content());
  }

  private Deployment deploymentOf(List<DeployedFile> group) {
    var resources = new ArrayList<Resource>();
    for (DeployedFile file : group) {
      // A file may have several processes.
      if (group.stream().anyMatch(each -> each.key() < file.key() && isSameFile(each, file)))
        continue;
      var versions = new LinkedHashMap<String, Integer>();
      if (file.kind() == Kind.PROCESS || file.kind() == Kind.FORM)
        for (DeployedFile each : group)
          if (isSameFile(each, file)) versions.put(each.id(), each.version());
      resources.add(new Resource(file.name(), file.content(), versions));
    }
    group.stream()
        .flatMap(file -> standIns.getOrDefault(file.key(), Set.of()).stream())
        .distinct()
        .forEach(file -> resources.add(new Resource(file.name(), file.content())));
    return new Deployment(group.getFirst().tenantId(), resources);
  }

  /// Those by which models refer to it.
  private static List<Name> namesOf(DeployedFile file) {
    if (file.kind() != Kind.DECISIONS)
      return List.of(new Name(file.kind(), file.tenantId(), file.id()));
    try {
      return Outline.xml(file.name(), file.content()).all("decision").stream()
          .map(decision -> new Name(Kind.DECISIONS, file.tenantId(), decision.attribute("id")))
          .toList();
    } catch (ClientException _) {
      // Its deployment will say why.
      return List.of();
    }
  }

  private static List<Reference> referencesOf(DeployedFile file) {
    var references = new ArrayList<Reference>();
    for (Node node : nodesOf(file))
      for (Link link : LINKS)
        for (Tag tag : node.tag().all("extensionElements", link.extension())) {
          String id = tag.attribute(link.attribute()).strip();
          if (id.isEmpty() || id.startsWith("=")) continue;
          references.add(
              new Reference(
                  new Name(link.kind(), file.tenantId(), id),
                  link.word(),
                  tag.attribute("bindingType").equals("deployment")));
        }
    return references;
  }

  /// Not kept: there may be thousands of versions without an instance.
  public static List<Node> nodesOf(DeployedFile file) {
    try {
      return file.kind() == Kind.PROCESS
          ? Outline.of(file.name(), file.content()).nodes()
          : List.of();
    } catch (ClientException _) {
      // Its deployment will say why.
      return List.of();
    }
  }
}
