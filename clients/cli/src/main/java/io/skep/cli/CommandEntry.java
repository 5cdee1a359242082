package io.skep.cli;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One line of [CommandNames]: a command, and the class that runs it.
///
/// @param name a word, or a noun and a verb
/// @param type the class, relative to this package unless it begins with `io.`; empty if the
///   launcher runs the command
/// @param summary for the help of the noun, without a period
/// @param form see [#taking]; `null` if the command has all arguments of its class
/// @param implied see [#implying]; empty for none
public record CommandEntry(
    String name, String type, String summary, @Nullable String form, String implied) {

  /// The verbs that change nothing in the cluster.
  static final Set<String> READING_VERBS =
      Set.of(
          "list",
          "show",
          "history",
          "groups",
          "durations",
          "throughput",
          "status",
          "progress",
          "explain",
          "audit",
          "check",
          "verify",
          "wait",
          "download",
          "export");

  /// Begins the form of [#without].
  static final String ALL_EXCEPT = "!";

  static CommandEntry command(String name, String type, String summary) {
    return new CommandEntry(name, type, summary, null, "");
  }

  /// Makes the command one of several uses of its class, with only some of the class's arguments.
  /// The options for the connection and the output are always kept.
  ///
  /// @param arguments option names and parameter labels, separated by spaces. `[A]` is optional,
  ///   `(A|B)` needs at least one of the two, and `--option=LABEL` turns an option into a parameter
  CommandEntry taking(String arguments) {
    return new CommandEntry(name, type, summary, arguments, implied);
  }

  /// Makes the command one of several uses of its class, with all arguments except one option.
  CommandEntry without(String option) {
    return taking(ALL_EXCEPT + option);
  }

  /// Sets a flag of the class that the verb stands for, or the constant of its first parameter.
  CommandEntry implying(String argument) {
    return new CommandEntry(name, type, summary, form, argument);
  }

  /// The first word of the name.
  public String head() {
    int end = name.indexOf(' ');
    return end < 0 ? name : name.substring(0, end);
  }

  /// The second word of the name; empty for a top-level command.
  public String verb() {
    return name.substring(head().length()).strip();
  }

  /// Whether the verb, such as `list` or `list-limits`, promises to change nothing.
  public boolean isReading() {
    return READING_VERBS.contains(verb().split("-", 2)[0]);
  }

  /// False for a command of the launcher, or of a module that is not on the class path.
  boolean isRunnable() {
    if (!type.startsWith("io.")) return !type.isEmpty();
    return CommandEntry.class.getResource("/" + type.replace('.', '/') + ".class") != null;
  }

  Class<?> load() {
    try {
      return Class.forName(
          type.startsWith("io.") ? type : CommandEntry.class.getPackageName() + "." + type);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("Expected a class for the command " + name, e);
    }
  }
}
