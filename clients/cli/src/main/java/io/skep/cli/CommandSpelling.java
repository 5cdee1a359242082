package io.skep.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Translates the spellings that users know from other tools, such as `get instances` and `instance
/// describe KEY`, to a noun and its verb. It translates only to `list` and `show`, so a guess never
/// changes anything.
///
/// The launcher calls it, so it loads no command, like [CommandNames].
public final class CommandSpelling {
  private static final Set<String> LISTING = Set.of("list", "ls");
  private static final Set<String> SHOWING = Set.of("show", "describe", "view");

  /// Shows what is named after it, and otherwise lists.
  private static final String GET = "get";

  /// What `access list` takes, in the singular.
  private static final Set<String> OF_ACCESS = Set.of("user", "group", "role", "tenant");

  private CommandSpelling() {}

  /// Returns the arguments with a declared noun and verb, or unchanged if they have no other
  /// spelling.
  public static List<String> canonical(List<String> arguments) {
    if (arguments.size() < 2) return arguments;
    String first = arguments.getFirst();
    String second = arguments.get(1);
    List<String> rest = arguments.subList(2, arguments.size());
    List<String> words =
        isReading(second) ? command(first, second, rest) : command(second, first, rest);
    if (words.isEmpty()) return arguments;
    var all = new ArrayList<>(words);
    all.addAll(rest);
    return all;
  }

  /// Returns the declared verb for a word, such as `list` for `ls`; other words are unchanged.
  public static String verbOf(String word) {
    if (!isReading(word)) return word;
    return SHOWING.contains(word) ? "show" : "list";
  }

  /// Returns the noun for its plural; other words are unchanged.
  static String singular(String word) {
    for (String ending : List.of("s", "es")) {
      if (!word.endsWith(ending)) continue;
      String stem = word.substring(0, word.length() - ending.length());
      if (OF_ACCESS.contains(stem) || !CommandNames.ofNoun(stem).isEmpty()) return stem;
    }
    return word;
  }

  private static boolean isReading(String word) {
    return word.equals(GET) || LISTING.contains(word) || SHOWING.contains(word);
  }

  /// Empty if the words are no command.
  private static List<String> command(String subject, String word, List<String> rest) {
    if (!isReading(word)) return List.of();
    String noun = singular(subject);
    boolean namesItem = !rest.isEmpty() && !rest.getFirst().startsWith("-");
    String verb = word.equals(GET) && namesItem ? "show" : verbOf(word);
    if (OF_ACCESS.contains(noun)) {
      // `skep user list --roles work` prints the entry of a user with that name.
      boolean isEntry = rest.contains("--roles") || rest.contains("--tenants");
      return verb.equals("list") && !isEntry ? List.of("access", verb, noun + "s") : List.of();
    }
    List<String> verbs = CommandHelp.verbsOf(noun);
    if (verbs.contains(verb)) return List.of(noun, verb);
    String other = verb.equals("list") ? "show" : "list";
    return word.equals(GET) && verbs.contains(other) ? List.of(noun, other) : List.of();
  }
}
