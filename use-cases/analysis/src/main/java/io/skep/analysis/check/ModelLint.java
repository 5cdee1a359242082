package io.skep.analysis.check;

import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ModelReference;
import io.skep.domain.expression.ModelReference.Kind;
import io.skep.domain.expression.ModelReference.ToDeployed;
import io.skep.domain.expression.ModelReference.ToHandler;
import io.skep.domain.expression.ModelReference.ToSidePath;
import io.skep.domain.expression.ModelReference.ToTrap;
import io.skep.domain.expression.ModelReference.ToUnknownFunction;
import io.skep.domain.expression.ModelReference.ToVariable;
import io.skep.domain.expression.ModelReference.Trap;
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

    /// Whether it is certain that an ID has no default version. Asked only for IDs that exist.
    boolean lacksDefault(Kind kind, String id);

    /// The IDs that a warning may suggest.
    Collection<String> suggestions(Kind kind);

    /// Completes the sentence "The form 'x' ...".
    String absence();

    /// The schema of a form's default version; `null` if it is not known.
    default @Nullable String defaultForm(String id) {
      return null;
    }
  }

  private ModelLint() {}

  /// Returns the warnings for the files of a deployment, in document order.
  ///
  /// @param files that the engine accepts
  /// @param models the processes of these files. Called at most once, and only if one of them has
  ///   an event that throws an error or escalation, or a non-interrupting boundary event
  /// @param limit the maximum number of warnings
  public static List<Finding> of(
      List<Resource> files,
      ProcessReader reader,
      Supplier<List<ProcessModel>> models,
      Catalog catalog,
      int limit) {
    var findings = new ArrayList<Finding>();
    var read = new ArrayList<ProcessModel>();
    Supplier<List<ProcessModel>> once =
        () -> {
          if (read.isEmpty()) read.addAll(models.get());
          return read;
        };
    var errors = new UncaughtErrors(once);
    for (Resource file : files) {
      var source = new SourceFile(file, reader);
      List<ModelReference> references = reader.references(file).stream().distinct().toList();
      Map<ToVariable, String> typos = VariableTypos.of(references);
      for (ModelReference reference : references) {
        if (findings.size() >= limit) return findings;
        String message =
            switch (reference) {
              case ToUnknownFunction function -> unknown(function);
              case ToTrap trap -> explain(trap.trap());
              case ToDeployed target -> missing(target, catalog);
              case ToHandler thrower -> errors.describe(thrower);
              case ToSidePath event -> SidePaths.describe(event, once.get());
              case ToVariable variable -> typos.get(variable);
            };
        if (message == null) continue;
        findings.add(
            source.finding(
                ruleOf(reference), reference.bpmnProcessId(), reference.elementId(), message));
      }
    }
    return findings;
  }

  private static String unknown(ToUnknownFunction function) {
    return function.signatures().isEmpty()
        ? "The FEEL function '%s' does not exist.%s"
            .formatted(function.name(), hint(function.nearest()))
        : "The FEEL function '%s' has other parameters, so the call gives null. Use %s."
            .formatted(function.name(), String.join(" or ", function.signatures()));
  }

  private static String explain(Trap trap) {
    return switch (trap) {
      case LOOP_MARKER ->
          "The loop marker is ignored, so the activity runs once. Use a gateway or a multi-instance activity.";
      case MAPPINGS ->
          "Mappings on undefined tasks, manual tasks and gateways are ignored. Use a script task.";
      case TASK_DEFINITION ->
          "An undefined or manual task creates no job, so its task definition is ignored. Use a service task.";
      case HEADER -> "A task header without a key is dropped.";
      case SECRET -> "A reference to a secret is null outside input mappings.";
      case LONG_INTEGER ->
          "A variable cannot hold an integer beyond 64 bits. Write it as a string.";
      case CAMUNDA_VARIABLE ->
          "A variable named 'camunda' hides secrets, cluster variables and camunda.processInstance. Use another name.";
      case DATE_VARIABLE ->
          "A variable holds a date as a string, so comparing it with a date or adding a duration gives null. Convert it with date and time(), date(), time() or duration().";
    };
  }

  private static @Nullable String missing(ToDeployed target, Catalog catalog) {
    String kind = target.kind().name().toLowerCase(Locale.ROOT);
    if (!catalog.lacks(target.kind(), target.id()))
      return target.isLatest() && catalog.lacksDefault(target.kind(), target.id())
          ? "The %s '%s' has only staged or rolled-back versions, which this element does not use. Promote it first, or deploy both together."
              .formatted(kind, target.id())
          : null;
    return "The %s '%s' %s.%s"
        .formatted(
            kind,
            target.id(),
            catalog.absence(),
            hint(Likeness.nearest(target.id(), catalog.suggestions(target.kind()))));
  }

  private static Rule ruleOf(ModelReference reference) {
    return switch (reference) {
      case ToUnknownFunction _ -> Rule.UNKNOWN_FUNCTION;
      case ToHandler thrower -> thrower.isError() ? Rule.UNCAUGHT_ERROR : Rule.UNCAUGHT_ESCALATION;
      case ToTrap trap ->
          switch (trap.trap()) {
            case LOOP_MARKER, MAPPINGS, TASK_DEFINITION, HEADER -> Rule.IGNORED_SETTING;
            case SECRET, LONG_INTEGER, CAMUNDA_VARIABLE -> Rule.LOST_VALUE;
            case DATE_VARIABLE -> Rule.UNCONVERTED_DATE;
          };
      case ToSidePath _ -> Rule.MULTIPLIED_ACTIVITY;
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
