package io.skep.cli;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// The rules for the names and options of commands, as `docs/reference/cli.md` promises them.
final class Grammar {
  static final Set<String> TOP_LEVEL =
      Set.of(
          "init",
          "check",
          "test",
          "dev",
          "deploy",
          "start",
          "evaluate",
          "replay",
          "convert",
          "login",
          "logout",
          "whoami",
          "completion");

  static final Set<String> NOUNS =
      Set.of(
          "release",
          "process",
          "decision",
          "instance",
          "incident",
          "note",
          "view",
          "operation",
          "job",
          "worker",
          "task",
          "message",
          "timer",
          "access",
          "cluster",
          "backup");

  /// Beside [CommandEntry#READING_VERBS]. An object may follow, as in `set-limit`.
  private static final Set<String> CHANGING_VERBS =
      Set.of(
          "create",
          "set",
          "delete",
          "add",
          "remove",
          "cancel",
          "pause",
          "suspend",
          "resume",
          "retry",
          "restart",
          "migrate",
          "stage",
          "roll",
          "promote",
          "rollback",
          "modify",
          "erase",
          "import",
          "complete",
          "fail",
          "claim",
          "assign",
          "unassign",
          "publish",
          "broadcast",
          "fire",
          "reschedule",
          "grant",
          "revoke",
          "scale",
          "recover",
          "reset");

  /// Flags that name no action, although they are called like a verb.
  private static final Set<String> MODIFIERS = Set.of("--wait", "--check", "--explain");

  /// The label of each filter.
  private static final Map<String, String> FILTERS =
      Map.of(
          "--process",
          "ID",
          "--instance",
          "KEY",
          "--element",
          "ID",
          "--tenant",
          "ID",
          "--business-id",
          "ID",
          "--state",
          "STATE",
          "--error",
          "TEXT",
          "--where",
          "NAME=VALUE",
          "--limit",
          "N");

  /// Other spellings of these filters.
  private static final String SYNONYMS =
      "--(process|instance|element|tenant)-(id|key|name)|--process-(definition|instance).*|--(max|count|status)";

  /// Their items belong to an element of an instance.
  private static final Set<String> SCOPED =
      Set.of("incident list", "job list", "task list", "timer list", "message list-subscriptions");

  /// Their output is a file, a script, a test report or a log.
  private static final Set<String> WITHOUT_JSON =
      Set.of("instance export", "instance export-csv", "completion", "test", "dev");

  private final CommandEntry entry;
  private final CommandSpec command;
  private final List<String> violations = new ArrayList<>();

  private Grammar(CommandEntry entry, CommandSpec command) {
    this.entry = entry;
    this.command = command;
  }

  /// Returns a sentence for each rule that a command breaks.
  static List<String> violations(CommandEntry entry, CommandSpec command) {
    var grammar = new Grammar(entry, command);
    grammar.checkName();
    grammar.checkFilters();
    grammar.checkConfirmation();
    command.options().forEach(grammar::checkOption);
    return grammar.violations;
  }

  private void checkName() {
    if (entry.verb().isEmpty()) {
      require(TOP_LEVEL.contains(entry.name()), "Put it under a noun");
      return;
    }
    require(NOUNS.contains(entry.head()), "Use one of the singular nouns");
    require(
        entry.verb().matches("[a-z]+(-[a-z]+)*") && isVerb(entry.verb().split("-", 2)[0]),
        "Use one of the common verbs");
  }

  private void checkOption(OptionSpec option) {
    String name = option.longestName();
    boolean isAction = option.typeInfo().isBoolean() && isVerb(name.substring(2));
    require(!isAction || MODIFIERS.contains(name), "Make " + name + " a verb");
    boolean hasOwnUnit =
        option.paramLabel().matches("SPAN|MS|MILLIS|(MILLI)?SECONDS|MINUTES|HOURS|DAYS")
            || name.matches("--(.*-)?(ms|seconds|minutes|hours|days)");
    boolean isDuration = option.paramLabel().equals("DURATION");
    boolean hasType = option.auxiliaryTypes()[0] == Duration.class;
    // A text is read by TimeSpans.parse.
    boolean isText = option.auxiliaryTypes()[0] == String.class;
    require(
        !hasOwnUnit && (isDuration ? hasType || isText : !hasType),
        "Make " + name + " a Duration with the label DURATION");
  }

  private void checkFilters() {
    if (!entry.verb().startsWith("list") && !has("--yes")) return;
    for (OptionSpec option : command.options()) {
      String name = option.longestName();
      require(!name.matches(SYNONYMS), "Use the common filter instead of " + name);
      String label = FILTERS.getOrDefault(name, option.paramLabel());
      require(label.equals(option.paramLabel()), "Give " + name + " the label " + label);
    }
    if (SCOPED.contains(entry.name()))
      for (String name : List.of("--process", "--instance", "--element", "--tenant", "--limit"))
        require(has(name), "Add the filter " + name);
  }

  private void checkConfirmation() {
    require(has("--json") || WITHOUT_JSON.contains(entry.name()), "Add --json");
    if (entry.isReading()) {
      for (String name : List.of("--yes", "--dry-run", "--idempotency-key"))
        require(!has(name), "Remove " + name + ", because the verb changes nothing");
    } else if (has("--yes") || has("--all")) {
      for (String name : List.of("--yes", "-y", "--dry-run"))
        require(has(name), "Add " + name + ", because it changes what a filter selects");
    }
  }

  private static boolean isVerb(String word) {
    return CommandEntry.READING_VERBS.contains(word) || CHANGING_VERBS.contains(word);
  }

  private boolean has(String option) {
    return command.optionsMap().containsKey(option);
  }

  private void require(boolean holds, String advice) {
    if (!holds) violations.add(entry.name() + ": " + advice);
  }
}
