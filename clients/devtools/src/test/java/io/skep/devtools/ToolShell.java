package io.skep.devtools;

import io.skep.adapter.bpmn.ResourceReader_Factory;
import io.skep.cli.Shell;
import io.skep.domain.expression.ProcessReader;

/// Runs the commands of this module with the model languages of a broker.
public final class ToolShell {
  public static final ProcessReader READER = ResourceReader_Factory.newInstance();

  private ToolShell() {}

  public static Shell create() {
    var shell = new Shell();
    shell.wiring =
        command -> {
          if (command instanceof ModelCommand tool) tool.use(READER);
        };
    return shell;
  }
}
