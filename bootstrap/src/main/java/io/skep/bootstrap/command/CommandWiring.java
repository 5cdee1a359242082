package io.skep.bootstrap.command;

import io.skep.cli.move.Convert;
import io.skep.devtools.ModelCommand;
import io.skep.devtools.dev.Dev;
import java.util.function.Consumer;

/// Gives commands the parts of the server that they need, but must not depend on.
public final class CommandWiring implements Consumer<Object> {

  @Override
  public void accept(Object command) {
    if (command instanceof Convert convert) convert.use(new OfflineDeployment());
    if (command instanceof Dev dev) dev.startWith(TemporaryBroker::start);
    if (command instanceof ModelCommand tool)
      tool.use(DaggerOfflineDeployment_Languages.create().reader());
  }
}
