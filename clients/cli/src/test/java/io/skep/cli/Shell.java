package io.skep.cli;

import io.skep.cli.output.Keyboard;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Runs command lines in this JVM, with its own environment and keyboard.
public final class Shell implements Keyboard {
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");

  /// The exit code, standard output and standard error of a command.
  public record Result(int code, String out, String err) {}

  /// The environment variables.
  public final Map<String, String> variables = new HashMap<>();

  /// The questions that commands have asked.
  public final List<String> questions = new ArrayList<>();

  /// The reply to every question, or `null` if there is no terminal.
  public String reply;

  /// Gets each command before it runs.
  public Consumer<Object> wiring = _ -> {};

  /// Creates a shell without any variables.
  public Shell() {}

  /// Creates a shell that finds both the REST API and the Monitoring API at `server`.
  public Shell(StubServer server) {
    variables.put("SKEP_ADDRESS", server.address());
    variables.put("SKEP_MONITORING_ADDRESS", server.address().replace("http://", ""));
  }

  /// Runs a command line. Spaces separate its words, except between single quotes.
  public Result run(String line) {
    return run(
        WORD.matcher(line)
            .results()
            .map(word -> word.group(1) == null ? word.group() : word.group(1))
            .toList());
  }

  /// Runs a command with exactly these arguments.
  public Result run(List<String> arguments) {
    var out = new StringWriter();
    var err = new StringWriter();
    int code =
        Terminal.run(
            new PrintWriter(out), new PrintWriter(err), this, variables, arguments, wiring);
    return new Result(code, out.toString(), err.toString());
  }

  @Override
  public boolean isAttended() {
    return reply != null;
  }

  @Override
  public String ask(String question) {
    questions.add(question);
    return reply;
  }
}
