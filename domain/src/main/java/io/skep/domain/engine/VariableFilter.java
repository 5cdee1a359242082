package io.skep.domain.engine;

import io.skep.domain.engine.admin.envelope.ReferencedCommand;
import io.skep.domain.engine.admin.envelope.TracedCommand;
import io.skep.domain.json.JsonObject;

/// Decides which of the variables in a client's command are stored.
public interface VariableFilter {
  /// The variables that may be stored.
  JsonObject filter(JsonObject variables);

  /// The filter for variables that replace no others, such as those of a new instance.
  VariableFilter allowingOverwrite();

  /// The command with all variables filtered, as its [CommandRules] declare.
  default Command apply(Command command) {
    if (command instanceof TracedCommand c) return new TracedCommand(apply(c.command()), c.trace());
    if (command instanceof ReferencedCommand c)
      return new ReferencedCommand(apply(c.command()), c.operationReference());
    return command.rules().filtered(command, this);
  }
}
