package io.skep.cli.output;

import static java.util.Objects.requireNonNull;

import java.io.Console;

/// Asks questions of the user who typed the command.
public interface Keyboard {
  /// A command or a group of options that gets the keyboard before it runs.
  interface User {
    void use(Keyboard keyboard);
  }

  /// Whether a user can answer, which means that input and output are a terminal.
  boolean isAttended();

  /// The line that is typed in answer; empty at the end of input.
  String ask(String question);

  /// Asks a question, which has no question mark yet.
  ///
  /// @throws Problem unless the answer is yes
  default void confirm(String question) {
    if (!agrees(question)) throw new Problem("Nothing was changed");
  }

  /// Asks a question, which has no question mark yet, and returns whether the answer is yes.
  default boolean agrees(String question) {
    return ask(Controls.shown(question) + "? [y/N] ").strip().matches("(?i)y|yes");
  }

  /// Returns the keyboard of this process.
  static Keyboard ofProcess() {
    return new Keyboard() {
      @Override
      @SuppressWarnings("SystemConsoleNull") // From JDK 25 on it is null again without a terminal.
      public boolean isAttended() {
        Console console = System.console();
        return console != null && console.isTerminal();
      }

      @Override
      public String ask(String question) {
        String line = requireNonNull(System.console()).readLine("%s", question);
        return line == null ? "" : line;
      }
    };
  }
}
