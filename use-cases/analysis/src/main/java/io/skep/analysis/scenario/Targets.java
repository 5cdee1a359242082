package io.skep.analysis.scenario;

import io.skep.analysis.sandbox.Sandbox;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds what a step acts on.
///
/// @param processId whose elements take precedence over others of the same name
record Targets(Sandbox sandbox, ModelNames names, String processId) {

  /// @throws StepFailure if its name is ambiguous
  String idOf(Target target) {
    return target.selector() == null ? names.targetOf(target.name(), processId) : target.name();
  }

  /// Those that match, whatever the target's index.
  List<Waiting> matching(Target target, List<Waiting> all) {
    Selector selector = target.selector();
    String id = idOf(target);
    return all.stream()
        .filter(
            each ->
                selector == null
                    ? each.names().contains(id)
                    : selector.matches(each, sandbox, names))
        .filter(
            each ->
                target.where().isEmpty()
                    || JsonDifferences.of(
                            target.where(), sandbox.variables(each.elementInstanceKey()))
                        .isEmpty())
        .limit(target.index())
        .toList();
  }

  /// @param what such as `a timer`
  /// @throws StepFailure if there is none
  Waiting find(String what, Target target, List<Waiting> all) {
    List<Waiting> found = matching(target, all);
    if (found.size() == target.index()) return found.getLast();
    Selector selector = target.selector();
    List<String> typed = selector == null ? List.of(target.name()) : selector.values().toList();
    String wanted =
        "%s for %s%s"
            .formatted(
                selector == null || selector.kind().words.isEmpty() ? what : selector.kind().words,
                Checks.quoted(typed.stream().map(text -> label(text, selector)).toList()),
                target.where().isEmpty() ? "" : " where " + target.where());
    if (!found.isEmpty())
      throw new StepFailure(
          "Expected %s at index %d, but found only %d"
              .formatted(wanted, target.index(), found.size()));
    List<String> known = all.stream().flatMap(each -> each.names().stream()).toList();
    String hint = known.contains(target.name()) ? "" : names.hint(target.name(), known);
    throw new StepFailure(
        "Expected %s, but there is none%s".formatted(wanted, hint.isEmpty() ? "" : "." + hint));
  }

  private String label(String text, @Nullable Selector selector) {
    return selector != null && text.equals(selector.jobType()) ? text : names.labelOr(text, text);
  }
}
