package io.skep.analysis.check;

import static java.util.Objects.requireNonNullElse;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.RuleEffect;
import io.skep.domain.expression.RuleEffect.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The findings that concern the [ModelRules] of a file.
final class RuleFindings {
  private RuleFindings() {}

  /// @param compared the rules whose results to compare with those of the file; `null` for none
  static List<Finding> of(
      Resource file,
      ProcessReader.Reading reading,
      ProcessReader reader,
      @Nullable ModelRules compared) {
    Map<String, ModelRules> rules = rulesOf(reading);
    if (rules.isEmpty()) return List.of();
    boolean hasProcesses = reading instanceof ProcessReader.Readable;
    // Comparing more rules than needed would evaluate the constants of every file.
    var needed = EnumSet.noneOf(ModelRules.class);
    if (hasProcesses) needed.addAll(List.of(ModelRules.RELEASE_0_4, ModelRules.RELEASE_0_5));
    for (ModelRules own : rules.values()) {
      if (own != ModelRules.CURRENT) needed.addAll(List.of(own, ModelRules.CURRENT));
      if (compared != null) needed.addAll(List.of(own, compared));
    }
    if (needed.isEmpty()) return List.of();
    List<ModelRules> range = List.copyOf(needed);

    var source = new SourceFile(file, reader);
    var findings = new ArrayList<Finding>();
    for (RuleEffect effect : reader.ruleEffects(file, range.getFirst(), range.getLast())) {
      ModelRules own = rules.get(effect.definitionId());
      Rule rule = own == null ? null : ruleOf(effect, own, compared);
      if (own == null || rule == null) continue;
      String message =
          rule == Rule.EARLIER_RULES
              ? "The file selects the rules of %s. %s For the correct result, set the property %s to %s."
                  .formatted(
                      own.release(),
                      effect.text(),
                      ModelRules.PROPERTY,
                      ModelRules.CURRENT.release())
              : effect.text();
      Finding finding =
          source.finding(
              rule, hasProcesses ? effect.definitionId() : "", effect.elementId(), message);
      boolean isNote =
          effect.kind() == (rule == Rule.OUTER_VALUE ? Kind.OUTER_VALUE : Kind.ENVIRONMENT);
      findings.add(isNote ? finding.asNote() : finding);
    }
    return Collections.unmodifiableList(findings);
  }

  private static @Nullable Rule ruleOf(
      RuleEffect effect, ModelRules own, @Nullable ModelRules compared) {
    if (effect.isWrongUnder(own)) return Rule.EARLIER_RULES;
    if (compared != null && effect.differs(own, compared)) return Rule.CHANGED_RESULT;
    boolean readsOuter = effect.kind() == Kind.MISSED_MAPPING || effect.kind() == Kind.OUTER_VALUE;
    return readsOuter && own.has(Feature.MAPPINGS_AS_ONE_CONTEXT) ? Rule.OUTER_VALUE : null;
  }

  /// The rules of each process or decision, if a cluster does not know the file yet.
  private static Map<String, ModelRules> rulesOf(ProcessReader.Reading reading) {
    var rules = new HashMap<String, ModelRules>();
    if (reading instanceof ProcessReader.Readable file && file.objections().isEmpty())
      for (ProcessModel model : file.processes())
        rules.put(model.bpmnProcessId(), requireNonNullElse(model.rules(), ModelRules.CURRENT));
    if (reading instanceof ProcessReader.Decisions(var model, _))
      for (var decision : model.decisions())
        rules.put(decision.id(), requireNonNullElse(model.rules(), ModelRules.CURRENT));
    return rules;
  }
}
