package io.skep.analysis.check;

import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ModelReference;
import io.skep.domain.expression.ModelReference.Kind;
import io.skep.domain.expression.ModelReference.ToDeployed;
import io.skep.domain.expression.ModelReference.ToErrorHandler;
import io.skep.domain.expression.ModelReference.ToUnknownFunction;
import io.skep.domain.expression.ModelReference.ToVariable;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.search.Likeness;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The warnings that need no run of a process. A deployment returns them, and [ModelCheck] reports
/// them.
public final class ModelLint {
  /// The processes, decisions and forms that a model can refer to.
  public interface Catalog {
    /// Whether it is certain that there is no such ID.
    boolean lacks(Kind kind, String id);

    /// The IDs that a warning may suggest.
    Collection<String> suggestions(Kind kind);

    /// Completes the sentence "The form 'x' ...".
    String absence();
  }

  private ModelLint() {}

  /// Returns the warnings for the files of a deployment, in document order.
  ///
  /// @param files that the engine accepts
  /// @param models the processes of these files. Called at most once, and only if one of them has
  ///   an error end event
  /// @param limit the maximum number of warnings
  public static List<Finding> of(
      List<Resource> files,
      ProcessReader reader,
      Supplier<List<ProcessModel>> models,
      Catalog catalog,
      int limit) {
    var findings = new ArrayList<Finding>();
    var errors = new UncaughtErrors(models);
    for (Resource file : files) {
      var source = new SourceFile(file, reader);
      List<ModelReference> references = reader.references(file).stream().distinct().toList();
      Map<ToVariable, String> typos = VariableTypos.of(references);
      for (ModelReference reference : references) {
        if (findings.size() >= limit) return findings;
        String message =
            switch (reference) {
              case ToUnknownFunction function ->
                  "The FEEL function '%s' does not exist.%s"
                      .formatted(function.name(), hint(function.nearest()));
              case ToDeployed target -> missing(target, catalog);
              case ToErrorHandler thrower -> errors.describe(thrower);
              case ToVariable variable -> typos.get(variable);
            };
        if (message == null) continue;
        findings.add(
            source.finding(
                ruleOf(reference),
                reference.bpmnProcessId(),
                reference.elementId(),
                message,
                List.of()));
      }
    }
    return findings;
  }

  private static @Nullable String missing(ToDeployed target, Catalog catalog) {
    if (!catalog.lacks(target.kind(), target.id())) return null;
    return "The %s '%s' %s.%s"
        .formatted(
            target.kind().name().toLowerCase(Locale.ROOT),
            target.id(),
            catalog.absence(),
            hint(Likeness.nearest(target.id(), catalog.suggestions(target.kind()))));
  }

  private static Rule ruleOf(ModelReference reference) {
    return switch (reference) {
      case ToUnknownFunction _ -> Rule.UNKNOWN_FUNCTION;
      case ToErrorHandler _ -> Rule.UNCAUGHT_ERROR;
      case ToVariable _ -> Rule.MISSPELLED_VARIABLE;
      case ToDeployed target ->
          switch (target.kind()) {
            case PROCESS -> Rule.MISSING_PROCESS;
            case DECISION -> Rule.MISSING_DECISION;
            case FORM -> Rule.MISSING_FORM;
          };
    };
  }

  static String hint(@Nullable String nearest) {
    return nearest == null ? "" : " Did you mean '%s'?".formatted(nearest);
  }
}
