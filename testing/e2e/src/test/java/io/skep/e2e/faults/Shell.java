package io.skep.e2e.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Runs the commands that create and change namespaces.
final class Shell {
  private Shell() {}

  record Result(int exitCode, String output) {}

  /// @param launcher a command that runs the shell, such as `unshare`; empty for none
  static Result attempt(List<String> launcher, String script) {
    var command = new ArrayList<>(launcher);
    command.addAll(List.of("sh", "-ec", "PATH=$PATH:/usr/sbin:/sbin\n" + script));
    try {
      Process shell = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
      return new Result(shell.waitFor(), output.strip());
    } catch (IOException e) {
      return new Result(127, e.toString());
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /// @throws IllegalStateException if a command of the script fails
  static void run(List<String> launcher, String script) {
    Result result = attempt(launcher, script);
    if (result.exitCode() != 0)
      throw new IllegalStateException(
          "Expected '%s' to succeed, but: %s".formatted(script, result));
  }

  static void run(String script) {
    run(List.of(), script);
  }
}
