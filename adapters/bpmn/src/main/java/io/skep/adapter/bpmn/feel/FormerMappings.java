package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.Assignments.Assignment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.Ref;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValFatalError;
import org.camunda.feel.syntaxtree.ValNull$;
import scala.jdk.javaapi.CollectionConverters;

/// Mappings as release 0.1 evaluated them, for replaying its logs: as one nested context, in which
/// later entries see earlier ones. Mappings into one variable are evaluated together, at the place
/// of the first. If a target occurs twice, the last mapping replaces the others.
///
/// @param merging see [Assignments#merging]
record FormerMappings(CountedInterpreter interpreter, boolean merging) {
  private sealed interface Entry {}

  private record Leaf(Exp source) implements Entry {}

  private record Branch(Map<String, Entry> entries) implements Entry {
    Branch() {
      this(new LinkedHashMap<>());
    }

    void put(List<String> path, Exp source) {
      if (path.size() == 1) {
        entries.put(path.getFirst(), new Leaf(source));
        return;
      }
      var branch = entries.get(path.getFirst()) instanceof Branch known ? known : new Branch();
      entries.put(path.getFirst(), branch);
      branch.put(path.subList(1, path.size()), source);
    }
  }

  Val evaluate(List<Assignment> mappings, EvalContext context) {
    var root = new Branch();
    for (Assignment mapping : mappings) root.put(mapping.path(), mapping.source());
    return evaluate(root, List.of(), context);
  }

  private Val evaluate(Branch branch, List<String> path, EvalContext outer) {
    var values = new LinkedHashMap<String, Object>();
    for (var entry : branch.entries.entrySet()) {
      EvalContext context = Assignments.with(outer, values);
      var target = new ArrayList<>(path);
      target.add(entry.getKey());
      Val value =
          switch (entry.getValue()) {
            case Leaf(Exp source) -> interpreter.eval(source, context);
            case Branch members -> evaluate(members, target, context);
          };
      if (value instanceof ValError || value instanceof ValFatalError) return value;
      if (merging && entry.getValue() instanceof Branch)
        value = merge(read(target, context), (ValContext) value);
      values.put(entry.getKey(), value);
    }
    return Assignments.context(values);
  }

  private Val read(List<String> path, EvalContext context) {
    return interpreter.eval(new Ref(CollectionConverters.asScala(path).toList()), context);
  }

  /// A member of a value that is neither a context nor null makes the whole value null.
  private static Val merge(Val into, ValContext members) {
    if (into instanceof ValNull$) return members;
    if (!(into instanceof ValContext known)) return ValNull$.MODULE$;
    var merged = new LinkedHashMap<String, Object>();
    ContextEntries.forEach(known.context(), merged::put);
    ContextEntries.forEach(members.context(), merged::put);
    return Assignments.context(merged);
  }
}
