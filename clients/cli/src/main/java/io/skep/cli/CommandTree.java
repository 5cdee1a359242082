package io.skep.cli;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Adds commands to the parser. A run adds only the one that is named, because reading the options
/// of all takes longer than most commands.
record CommandTree(CommandLine root) {

  /// Returns the command that the arguments begin with; `null` if they use no current name.
  static @Nullable CommandEntry entryOf(List<String> arguments) {
    for (CommandEntry each : CommandNames.all()) {
      List<String> words =
          each.verb().isEmpty() ? List.of(each.name()) : List.of(each.head(), each.verb());
      if (arguments.size() >= words.size() && arguments.subList(0, words.size()).equals(words))
        return each;
    }
    return null;
  }

  /// Whether arguments without a current name begin with an earlier one. Some of those are nouns
  /// too, and are recognized by what they take instead of a verb: a number, an option, or nothing.
  static boolean usesEarlierName(List<String> arguments) {
    if (arguments.isEmpty()) return false;
    String word = arguments.getFirst();
    List<CommandEntry> successors = CommandNames.ofEarlierName(word);
    if (successors.isEmpty() || CommandNames.ofNoun(word).isEmpty()) return !successors.isEmpty();
    if (arguments.size() == 1)
      return successors.stream().anyMatch(each -> each.earlier().equals(word));
    return !isHelp(arguments.get(1)) && arguments.get(1).matches("(?s)[-+\\d].*");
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

  /// Adds a released command, with all arguments of its class.
  CommandLine addEarlier(String name) {
    Class<?> type = CommandNames.ofEarlierName(name).getFirst().load();
    var command = new CommandLine(type, root.getFactory());
    command.getCommandSpec().name(name);
    root.addSubcommand(name, command);
    return command;
  }

  private CommandLine parentOf(CommandEntry entry) {
    if (entry.verb().isEmpty()) return root;
    if (!root.getSubcommands().containsKey(entry.head()))
      root.addSubcommand(entry.head(), CommandSpec.create());
    return requireNonNull(root.getSubcommands().get(entry.head()));
  }
}
