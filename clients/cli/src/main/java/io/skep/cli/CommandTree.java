package io.skep.cli;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Adds commands to the parser. A run adds only the one that is named, because reading the options
/// of all takes longer than most commands.
record CommandTree(CommandLine root) {

  /// Returns the command that the arguments begin with; `null` if they name none.
  static @Nullable CommandEntry entryOf(List<String> arguments) {
    for (CommandEntry each : CommandNames.all()) {
      List<String> words =
          each.verb().isEmpty() ? List.of(each.name()) : List.of(each.head(), each.verb());
      if (arguments.size() >= words.size() && arguments.subList(0, words.size()).equals(words))
        return each;
    }
    return null;
  }

  static boolean isHelp(String argument) {
    return argument.equals("--help") || argument.equals("-h");
  }

  void addAll() {
    for (CommandEntry each : CommandNames.all()) {
      if (each.isRunnable()) add(each);
      else if (each.type().isEmpty())
        parentOf(each).addSubcommand(each.verb(), CommandSpec.create());
    }
  }

  CommandLine add(CommandEntry entry) {
    var command = new CommandLine(entry.load(), root.getFactory());
    String name = entry.verb().isEmpty() ? entry.name() : entry.verb();
    CommandForm.apply(entry, command.getCommandSpec().name(name));
    Watch.addTo(command.getCommandSpec(), entry);
    parentOf(entry).addSubcommand(name, command);
    return command;
  }

  private CommandLine parentOf(CommandEntry entry) {
    if (entry.verb().isEmpty()) return root;
    if (!root.getSubcommands().containsKey(entry.head()))
      root.addSubcommand(entry.head(), CommandSpec.create());
    return requireNonNull(root.getSubcommands().get(entry.head()));
  }
}
