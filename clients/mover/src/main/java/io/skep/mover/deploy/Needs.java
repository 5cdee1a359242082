package io.skep.mover.deploy;

import io.skep.mover.deploy.Contents.Reference;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.ReleaseState;
import io.skep.mover.source.Resource;
import io.skep.mover.source.StagingPolicy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Picks the deployments that some instances need: those of their own versions, and whatever these
/// call, decide by, show or link to. The default version of each comes too, or an old one would
/// start the new instances here, and so do the staged and rolled-back versions after it.
public final class Needs {
  private final Map<Name, List<Integer>> definedIn = new HashMap<>();
  private final List<List<Reference>> references = new ArrayList<>();
  private final List<List<Name>> defined = new ArrayList<>();
  private final BitSet needed = new BitSet();
  private final ArrayDeque<Integer> unvisited = new ArrayDeque<>();

  private final List<Deployment> all;

  private Needs(List<Deployment> all) {
    this.all = all;
    for (Deployment deployment : all) {
      var own = new ArrayList<Reference>();
      var names = new ArrayList<Name>();
      for (Resource file : deployment.resources()) {
        Contents contents = Contents.of(deployment.tenantId(), file);
        own.addAll(contents.references());
        names.addAll(contents.defined());
        for (Name name : contents.defined())
          definedIn.computeIfAbsent(name, _ -> new ArrayList<>()).add(references.size());
      }
      references.add(own);
      defined.add(names);
    }
  }

  /// The deployments that are needed.
  ///
  /// @param all the oldest first
  /// @param isUsed whether an instance may be of that version
  /// @param knowsAll whether `isUsed` holds for the versions of called instances and of tasks'
  ///   forms too. If not, any of their versions may be in use
  /// @return in the same order
  public static List<Deployment> of(
      List<Deployment> all, Predicate<Version> isUsed, boolean knowsAll) {
    var needs = new Needs(all);
    for (int i = 0; i < all.size(); i++) if (has(all.get(i), isUsed)) needs.add(i);
    while (!needs.unvisited.isEmpty()) needs.visit(needs.unvisited.remove(), knowsAll);
    return needs.needed.stream().mapToObj(all::get).toList();
  }

  /// The deployments that instances of any version of these processes may need, in the same order.
  public static List<Deployment> ofProcesses(List<Deployment> all, List<String> processIds) {
    return of(
        all,
        version ->
            version.name().kind() == Name.Kind.PROCESS && processIds.contains(version.name().id()),
        false);
  }

  private static boolean has(Deployment deployment, Predicate<Version> isUsed) {
    return deployment.resources().stream()
        .flatMap(file -> Version.of(deployment.tenantId(), file).stream())
        .anyMatch(isUsed);
  }

  private void visit(int deployment, boolean knowsAll) {
    for (Reference reference : references.get(deployment)) follow(reference, knowsAll);
    for (Name name : defined.get(deployment))
      for (List<Integer> versions : versionsOf(name)) addCurrent(name, versions);
  }

  private void follow(Reference reference, boolean knowsAll) {
    Name name = reference.name();
    boolean isAnyVersion =
        reference.binding().equals("versionTag")
            || (!knowsAll && (name.kind() == Name.Kind.PROCESS || name.kind() == Name.Kind.FORM));
    if (reference.binding().equals("deployment") && !isAnyVersion) return;
    for (List<Integer> versions : versionsOf(name))
      if (isAnyVersion) versions.forEach(this::add);
      else addCurrent(name, versions);
  }

  private void addCurrent(Name name, List<Integer> versions) {
    for (int deployment : versions.reversed()) {
      add(deployment);
      ReleaseState release = all.get(deployment).release();
      // A computed ID names no process, so any that is withheld counts.
      boolean isWithheld =
          release != null
              && ((name.kind() == Name.Kind.PROCESS && !name.id().isEmpty())
                  ? release.stateOf(name.id()) != ReleaseState.State.RELEASED
                  : release.withholds());
      if (!isWithheld) return;
    }
  }

  /// The policies of the processes in some deployments.
  public static List<StagingPolicy> policiesOf(List<Deployment> some, List<StagingPolicy> all) {
    var names = new HashSet<Name>();
    for (Deployment deployment : some)
      for (Resource file : deployment.resources())
        for (Version version : Version.of(deployment.tenantId(), file)) names.add(version.name());
    return all.stream()
        .filter(each -> names.contains(Name.ofProcess(each.tenantId(), each.processId())))
        .toList();
  }

  private List<List<Integer>> versionsOf(Name name) {
    if (!name.id().isEmpty())
      return definedIn.containsKey(name) ? List.of(definedIn.get(name)) : List.of();
    return definedIn.entrySet().stream()
        .filter(each -> each.getKey().kind() == name.kind())
        .filter(each -> each.getKey().tenantId().equals(name.tenantId()))
        .map(Map.Entry::getValue)
        .toList();
  }

  private void add(int deployment) {
    if (!needed.get(deployment)) unvisited.add(deployment);
    needed.set(deployment);
  }
}
