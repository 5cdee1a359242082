package io.skep.cli;

import java.util.List;
import java.util.Set;

/// The names of the commands, by which the launcher decides whether to run [Terminal]. Does not
/// load the command-line library, so that a broker's start does not wait for it.
public final class CommandNames {
  private static final Set<String> ALL =
      Set.of(
          "deploy",
          "convert",
          "start",
          "instances",
          "instance",
          "set",
          "business-id",
          "cancel",
          "suspend",
          "resume",
          "delete",
          "erase",
          "export",
          "import",
          "restart",
          "operations",
          "history",
          "fail",
          "evaluate",
          "decisions",
          "migrate",
          "modify",
          "jobs",
          "workers",
          "limit",
          "pause-jobs",
          "resume-jobs",
          "messages",
          "timers",
          "fire",
          "reschedule",
          "start-timers",
          "job",
          "retry-policy",
          "audit",
          "incidents",
          "retry",
          "publish",
          "broadcast",
          "tasks",
          "task",
          "claim",
          "assign",
          "unassign",
          "complete",
          "directory",
          "member",
          "grant",
          "revoke",
          "why",
          "processes",
          "resources",
          "status",
          "cluster",
          "durations",
          "throughput",
          "backups",
          "backup",
          "scale",
          "reset-time",
          "login",
          "logout",
          "completion");

  /// Those that the program around [Terminal] takes.
  public static final List<String> OF_THE_PROGRAM =
      List.of("broker", "gateway", "config", "bench", "restore", "user", "version", "help");

  private CommandNames() {}

  /// Whether a word is the name of a command.
  public static boolean has(String word) {
    return ALL.contains(word);
  }

  public static Set<String> all() {
    return ALL;
  }
}
