package io.skep.cli;

import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
    name = "completion",
    description = {
      "Prints a completion script for bash and zsh. To load it, run:",
      "  source <(skep completion)"
    })
final class Completion implements Runnable {
  @Spec private CommandSpec command;

  @Override
  public void run() {
    var out = command.commandLine().getOut();
    var line = Terminal.describe();
    for (String name : CommandNames.OF_THE_PROGRAM) line.addSubcommand(name, CommandSpec.create());
    out.print(AutoComplete.bash("skep", line));
    out.flush();
  }
}
