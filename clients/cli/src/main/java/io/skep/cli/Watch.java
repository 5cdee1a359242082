package io.skep.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntBiFunction;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// `--watch`: repeats a command that only reads, and prints its output whenever that has changed.
final class Watch {
  static final String OPTION = "--watch";

  private static final Set<String> VERBS = Set.of("list", "show", "groups", "history", "status");
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final String CLEAR_SCREEN = "\u001b[H\u001b[2J";

  private Watch() {}

  static void addTo(CommandSpec command, CommandEntry entry) {
    if (!VERBS.contains(entry.verb())) return;
    command.addOption(
        OptionSpec.builder(OPTION)
            .type(boolean.class)
            .arity("0")
            .description("Repeat every 2 seconds, and print each change, until Ctrl-C")
            .build());
  }

  static boolean isAsked(CommandEntry entry, List<String> arguments) {
    List<String> options = arguments.stream().takeWhile(each -> !each.equals("--")).toList();
    return VERBS.contains(entry.verb())
        && options.contains(OPTION)
        && options.stream().noneMatch(CommandTree::isHelp);
  }

  /// Runs until the thread is interrupted or the output is closed. Only a failure of the first run
  /// ends it, so it outlasts a gateway's restart.
  ///
  /// @param command writes to a standard output and a standard error, and returns its exit code
  /// @return the exit code of a failed first run, else 0
  static int repeat(
      ToIntBiFunction<PrintWriter, PrintWriter> command,
      PrintWriter out,
      PrintWriter err,
      boolean isTerminal) {
    List<String> shown = List.of();
    while (!out.checkError()) {
      var result = new StringWriter();
      var errors = new StringWriter();
      int code = command.applyAsInt(new PrintWriter(result), new PrintWriter(errors));
      List<String> current = List.of(result.toString(), errors.toString());
      if (!current.equals(shown)) {
        if (!shown.isEmpty()) out.print(isTerminal ? CLEAR_SCREEN : System.lineSeparator());
        out.append(current.getFirst()).flush();
        err.append(current.getLast()).flush();
      }
      if (shown.isEmpty() && code != 0) return code;
      shown = current;
      try {
        Thread.sleep(PAUSE);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        break;
      }
    }
    return 0;
  }
}
