package io.skep.cli;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import java.util.LinkedHashMap;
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
  ///
  /// @param earlierUsage lines with the usage of the released command of that name; empty for none
  static String ofNoun(String noun, String earlierUsage) {
    var text = new StringBuilder("Usage: skep %s VERB [OPTION...]\n".formatted(noun));
    text.append(earlierUsage).append('\n');
    int column = verbsOf(noun).stream().mapToInt(String::length).max().orElse(0) + 4;
    for (CommandEntry each : CommandNames.ofNoun(noun))
      text.append(row(each.verb(), column, each.summary()));
    text.append("\n  -h, --help  Show this help, or after a verb its options\n");
    if (!earlierUsage.isEmpty())
      text.append("\nThe form without a verb is an earlier name of ")
          .append(successors(noun))
          .append(".\n");
    return text.toString();
  }

  /// Returns the commands that an earlier name has become, such as `'skep task show|set'`.
  public static String successors(String earlierName) {
    List<CommandEntry> all = CommandNames.ofEarlierName(earlierName);
    return all.stream()
        .collect(
            groupingBy(
                CommandEntry::head, LinkedHashMap::new, mapping(CommandEntry::verb, joining("|"))))
        .entrySet()
        .stream()
        .map(noun -> "'skep %s %s'".formatted(noun.getKey(), noun.getValue()))
        .collect(joining(" and "));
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
