package io.skep.cli;

import java.util.List;

/// The help texts that list commands. They load no command.
public final class CommandHelp {
  private static final int WIDTH = 100;
  private static final int COLUMN = 13;

  private CommandHelp() {}

  /// Returns the part of `skep --help` that has the development commands and the nouns.
  public static String overview() {
    var text = new StringBuilder("Develop:\n");
    List<CommandEntry> all = CommandNames.all();
    all.stream()
        .takeWhile(each -> each.verb().isEmpty())
        .forEach(each -> text.append(row(each.name(), COLUMN, each.summary())));
    text.append("\nOperate, with a noun and a verb, such as 'skep instance list':\n");
    for (String word : all.stream().map(CommandEntry::head).distinct().toList()) {
      List<String> verbs = verbsOf(word);
      if (!verbs.isEmpty()) text.append(row(word, COLUMN, String.join(" ", verbs)));
    }
    return text.toString();
  }

  /// Returns the help of a noun.
  static String ofNoun(String noun) {
    var text = new StringBuilder("Usage: skep %s VERB [OPTION...]\n\n".formatted(noun));
    int column = verbsOf(noun).stream().mapToInt(String::length).max().orElse(0) + 4;
    for (CommandEntry each : CommandNames.ofNoun(noun))
      text.append(row(each.verb(), column, each.summary()));
    text.append("\n  -h, --help  Show this help, or after a verb its options\n");
    return text.toString();
  }

  static List<String> verbsOf(String noun) {
    return CommandNames.ofNoun(noun).stream().map(CommandEntry::verb).toList();
  }

  /// A name, and a text that begins in a column and is wrapped.
  private static String row(String name, int column, String text) {
    var lines = new StringBuilder();
    var line = new StringBuilder("  " + name).repeat(' ', column - 3 - name.length());
    for (String word : text.split(" ", -1)) {
      if (line.length() + 1 + word.length() > WIDTH) {
        lines.append(line).append('\n');
        line = new StringBuilder().repeat(' ', column - 1);
      }
      line.append(' ').append(word);
    }
    return lines.append(line).append('\n').toString();
  }
}
