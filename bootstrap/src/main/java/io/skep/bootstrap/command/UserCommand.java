package io.skep.bootstrap.command;

import io.skep.adapter.access.UserLine;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// `skep user`: makes a line for the file of users.
public final class UserCommand {
  static final String USAGE =
      """
      Usage: skep user NAME [--roles ROLE,..] [--tenants ID,..] >> FILE
      Prints an entry for the users file (skep.access.users). Prompts for the password, or reads it from
      standard input. Roles: look, work (default), operate, administer. Without --tenants, the user has access
      to all tenants. To list the stored users, run 'skep access list users'.
      """;

  private final PrintStream out;
  private final PrintStream err;

  public UserCommand(PrintStream out, PrintStream err) {
    this.out = out;
    this.err = err;
  }

  /// Runs the command, and returns its exit code.
  public int run(List<String> arguments) {
    if (arguments.contains("--help") || arguments.contains("-h")) {
      out.print(USAGE);
      return ExitCodes.OK;
    }
    String name = null;
    String roles = "work";
    String tenants = "";
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      boolean last = i + 1 == arguments.size();
      if (argument.equals("--roles") && !last) roles = arguments.get(++i);
      else if (argument.equals("--tenants") && !last) tenants = arguments.get(++i);
      else if (!argument.startsWith("-") && name == null) name = argument;
      else return misused();
    }
    if (name == null) return misused();
    try {
      out.println(UserLine.of(name, roles, tenants, password()));
      return ExitCodes.OK;
    } catch (IllegalArgumentException e) {
      err.println(e.getMessage());
      return ExitCodes.MISUSED;
    } catch (IOException e) {
      err.println("Cannot read the password: " + e.getMessage());
      return ExitCodes.FAILED;
    }
  }

  private int misused() {
    err.print(USAGE);
    return ExitCodes.MISUSED;
  }

  @SuppressWarnings("SystemConsoleNull") // Since JDK 25 it is null again without a terminal.
  private char[] password() throws IOException {
    Console console = System.console();
    if (console != null && console.isTerminal()) {
      char[] typed = console.readPassword("Password: ");
      return typed == null ? new char[0] : typed;
    }
    var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    String line = in.readLine();
    return line == null ? new char[0] : line.toCharArray();
  }
}
