package io.skep.domain.expression;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// A part of a BPMN or DMN file that a run can reach. It serves to compare two versions of a file.
///
/// @param modelId the ID of its process, decision or knowledge model
/// @param id its own ID; for a rule without one, its position
/// @param name its label; empty if it has none
/// @param digest equal for parts that behave alike. It ignores labels, documentation, the layout
///   and nested parts, and includes the messages, signals, errors and escalations that it refers to
/// @param position of a rule in its table, from 1; otherwise 0
/// @param formId of its linked form; empty if it has none
/// @param embeddedForm the schema of its embedded form; empty if it has none
/// @param connector the properties of its inbound connector; empty if it has none
@NullMarked
public record ModelPart(
    Kind kind,
    String modelId,
    String id,
    String name,
    String digest,
    int position,
    String formId,
    String embeddedForm,
    Map<String, String> connector) {

  /// A knowledge model counts as a decision.
  public enum Kind {
    PROCESS,
    ELEMENT,
    FLOW,
    DECISION,
    RULE
  }
}
