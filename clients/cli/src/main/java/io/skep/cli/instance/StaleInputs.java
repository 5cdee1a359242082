package io.skep.cli.instance;

import io.skep.api.Search;
import io.skep.api.model.ElementInstance;
import io.skep.api.model.ExplainedElement;
import io.skep.api.model.ExplainedInput;
import io.skep.api.model.Incident;
import io.skep.api.model.InstanceExplanation;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// Warns of elements that keep the result of an input mapping although its source has changed.
/// Without an explanation, which needs the history and permissions to read, there is no warning.
record StaleInputs(Server server, Output output) {
  private static final int MAX_WARNINGS = 10;

  /// After variables were set in a scope.
  void warnOfChange(long scopeKey, Collection<String> names) {
    warn(
        explain(instanceOf(scopeKey), "").stream()
            .flatMap(
                element ->
                    element.inputs().stream()
                        .filter(input -> !Collections.disjoint(input.changedSources(), names))
                        .flatMap(input -> warning(element, input))));
  }

  /// Before incidents are retried. Only the first few are checked.
  void warnOfRetry(List<Incident> incidents, boolean withCurrentInputs) {
    warn(
        incidents.stream()
            .limit(MAX_WARNINGS)
            .flatMap(
                each ->
                    explain(
                        each.processInstanceKey(),
                        "?elementInstanceKey=" + each.elementInstanceKey())
                        .stream())
            .flatMap(
                element ->
                    element.inputs().stream()
                        .filter(input -> !withCurrentInputs || !isOwn(element, input))
                        .flatMap(input -> warning(element, input))));
  }

  private void warn(Stream<String> warnings) {
    warnings.distinct().limit(MAX_WARNINGS).forEach(line -> output.warn(Table.whole(line)));
  }

  static boolean isOwn(ExplainedElement element, ExplainedInput input) {
    return input.scopeKey().equals(element.elementInstanceKey());
  }

  private static Stream<String> warning(ExplainedElement element, ExplainedInput input) {
    if (!input.state().equals("SOURCE_CHANGED") && input.changedSources().isEmpty())
      return Stream.empty();
    String kept =
        "Warning: %s keeps %s%s from its input mapping, although %s has changed."
            .formatted(
                ExplanationText.nameOf(input),
                input.name(),
                input.hasValue() ? " = " + input.value() : " unset",
                sourcesOf(input));
    boolean isRetryable =
        isOwn(element, input)
            && element.canRetryWithCurrentInputs()
            && !element.incidents().isEmpty();
    return Stream.of(
        isRetryable
            ? "%s To evaluate the mapping again, use 'skep incident retry %s --current-inputs'"
                .formatted(kept, element.incidents().getFirst().incidentKey())
            : "%s To change it, use 'skep instance set %s --local -s %s=VALUE'"
                .formatted(kept, input.scopeKey(), input.name()));
  }

  static String sourcesOf(ExplainedInput input) {
    return input.changedSources().isEmpty()
        ? "its source"
        : String.join(" or ", input.changedSources());
  }

  private String instanceOf(long scopeKey) {
    try {
      ElementInstance element =
          new Search("element-instances")
              .where("elementInstanceKey", scopeKey)
              .first(server, ElementInstance::new);
      return element == null ? Long.toString(scopeKey) : element.processInstanceKey();
    } catch (Problem _) {
      return Long.toString(scopeKey);
    }
  }

  private List<ExplainedElement> explain(String instanceKey, String query) {
    try {
      String path = "/process-instances/" + instanceKey + "/explanation" + query;
      return new InstanceExplanation(server.get(path)).items();
    } catch (Problem _) {
      return List.of();
    }
  }
}
