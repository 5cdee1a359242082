package io.skep.analysis.check;

import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.expression.DecisionOutline.Result;
import io.skep.domain.expression.VariableRead;
import io.skep.domain.expression.VariableRead.Use;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the places where a process expects another result than a decision table gives.
record DecisionUse(ProcessVariables process, DecisionTask task, Result result) {

  List<Mismatch> mismatches() {
    List<VariableRead> reads = readsOfResult();
    boolean isGuarded = reads.stream().anyMatch(read -> read.use() == Use.OPTIONAL);
    var found = new ArrayList<Mismatch>();
    var seen = new HashSet<String>();
    for (VariableRead read : reads) {
      String missing = wrongShape(read);
      String message = missing != null || isGuarded ? missing : unguardedNull(read);
      if (message == null || !seen.add(message)) continue;
      Rule rule = missing != null ? Rule.MISSING_VARIABLE : Rule.EMPTY_RESULT;
      found.add(new Mismatch(rule, read, result.tableId(), process.readerOf(read) + " " + message));
    }
    return found;
  }

  /// Those that see this task's result, and no other value that the model sets.
  private List<VariableRead> readsOfResult() {
    String name = task.resultVariable();
    boolean isLocal =
        process.hasOutputMappings(task.id())
            || process.model().element(task.node().scope()) instanceof MultiInstance;
    boolean isOnlySetter = process.settersOf(name).equals(Set.of(task.id()));
    Set<String> after = !isLocal && isOnlySetter ? process.order().after(task.id()) : Set.of();
    var reads = new ArrayList<VariableRead>();
    for (VariableRead read : process.reads()) {
      boolean isOwn = read.elementId().equals(task.id());
      // The output mappings of another element also see the results of that element.
      if (read.name().equals(name)
          && (isOwn ? read.isInOutput() : !read.isInOutput() && after.contains(read.elementId())))
        reads.add(read);
    }
    return reads;
  }

  private @Nullable String wrongShape(VariableRead read) {
    List<String> properties = result.properties();
    String path = String.join(".", read.path());
    if (read.path().size() > 1) {
      if (properties == null || properties.contains(read.path().get(1))) return null;
      return properties.isEmpty()
          ? "reads '%s', which is null: the table '%s' has one output, so its result has no properties. Use '%s'."
              .formatted(path, result.name(), read.name())
          : "reads '%s', which is null: the outputs of the table '%s' are '%s'. Use the same name in both."
              .formatted(path, result.name(), String.join("', '", properties));
    }
    if (!Set.of(Use.NUMBER, Use.STRING, Use.BOOLEAN).contains(read.use())) return null;
    if (result.isList())
      return "uses '%s' as a single value, but the hit policy of the table '%s' gives a list."
          .formatted(path, result.name());
    if (properties == null || properties.isEmpty()) return null;
    return "uses '%s' as a single value, but the table '%s' has several outputs. Name one, as in '%s.%s'."
        .formatted(path, result.name(), path, properties.getFirst());
  }

  private @Nullable String unguardedNull(VariableRead read) {
    boolean needsValue = read.use() == (result.isList() ? Use.COLLECTION : Use.NUMBER);
    if (result.unmatched() == null || !needsValue) return null;
    String path = String.join(".", read.path());
    String empty = result.isList() ? "[]" : "0";
    return "needs a value in '%s', but the table '%s' gives null instead of %s if no row matches, as for %s. Use get or else(%s, %s)."
        .formatted(path, result.name(), empty, result.unmatched(), path, empty);
  }
}
