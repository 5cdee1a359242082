package io.skep.analysis.scenario;

import io.skep.analysis.sandbox.DecisionsWithRules;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.ProcessReader.Decisions;
import io.skep.domain.expression.ProcessReader.Readable;
import io.skep.domain.expression.ProcessReader.Reading;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The rules that a model inherits from a deployed version. As in a deployment, they apply only
/// while its file has the same bytes, and selects no rules itself.
///
/// @param modelId of a process, or of the decision requirements graph of a DMN file
/// @param checksum of the file: 32 hexadecimal digits in lower case
public record InheritedRules(String modelId, String checksum, ModelRules rules) {

  /// The rules of a model in a file with this content.
  public static InheritedRules of(String modelId, byte[] content, ModelRules rules) {
    return new InheritedRules(modelId, checksum(content), rules);
  }

  /// A reader of models and expressions that gives the models their inherited rules.
  public static ProcessReader applying(List<InheritedRules> all, ProcessReader reader) {
    return new ProcessReader() {
      @Override
      public Reading read(String resourceName, byte[] content) {
        return apply(all, content, reader.read(resourceName, content));
      }

      @Override
      public Expression readExpression(String text) {
        return reader.readExpression(text);
      }
    };
  }

  /// Gives the models of a file their inherited rules.
  public static Reading apply(List<InheritedRules> all, byte[] content, Reading reading) {
    if (all.isEmpty()) return reading;
    if (reading instanceof Readable(var processes, var objections, int sinceLogic, var underRules))
      return new Readable(
          processes.stream().map(each -> apply(all, content, each)).toList(),
          objections,
          sinceLogic,
          underRules);
    if (reading instanceof Decisions(DecisionModel model, var objections)
        && model.rules() == null) {
      ModelRules rules = find(all, model.id(), content);
      if (rules != null) return new Decisions(new DecisionsWithRules(model, rules), objections);
    }
    return reading;
  }

  private static ProcessModel apply(List<InheritedRules> all, byte[] content, ProcessModel model) {
    ModelRules rules = model.rules() == null ? find(all, model.bpmnProcessId(), content) : null;
    return rules == null ? model : model.withRules(rules);
  }

  private static @Nullable ModelRules find(List<InheritedRules> all, String id, byte[] content) {
    for (InheritedRules each : all)
      if (each.modelId.equals(id) && each.checksum.equals(checksum(content))) return each.rules;
    return null;
  }

  /// Whether a model of a file gets these rules.
  public boolean appliesTo(byte[] content, Reading reading) {
    boolean hasModel =
        switch (reading) {
          case Readable file ->
              file.processes().stream()
                  .anyMatch(each -> each.bpmnProcessId().equals(modelId) && each.rules() == null);
          case Decisions(DecisionModel model, _) ->
              model.id().equals(modelId) && model.rules() == null;
          default -> false;
        };
    return hasModel && checksum.equals(checksum(content));
  }

  private static String checksum(byte[] content) {
    return UUID.nameUUIDFromBytes(content).toString().replace("-", "");
  }
}
