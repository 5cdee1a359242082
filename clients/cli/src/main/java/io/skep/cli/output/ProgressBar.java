package io.skep.cli.output;

import java.io.PrintWriter;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Shows the progress of long work on standard error: on a terminal as one line that is redrawn,
/// otherwise as a new line every ten seconds.
public final class ProgressBar implements Keyboard.User {
  private static final int BAR_WIDTH = 20;
  private static final int MAX_WIDTH = 79;
  private static final Duration AT_A_TERMINAL = Duration.ofMillis(100);
  private static final Duration IN_A_LOG = Duration.ofSeconds(10);

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(names = "--no-progress", description = "Do not show progress")
  private boolean isOff;

  private Keyboard keyboard = Keyboard.ofProcess();
  private boolean isDrawing;
  private boolean hasBegun;
  private long shownAt;
  private String work = "";
  private long beganAt;
  private long doneBefore;
  private int drawn;

  @Override
  public void use(Keyboard keyboard) {
    this.keyboard = keyboard;
  }

  /// Shows the current progress.
  ///
  /// @param total -1 if it is not known
  public synchronized void show(String what, long done, long total) {
    if (!what.equals(work) || done < doneBefore) beganAt = System.nanoTime();
    work = what;
    doneBefore = done;
    if (isDue()) print(line(what, done, total, Duration.ofNanos(System.nanoTime() - beganAt)));
  }

  public synchronized void show(String status) {
    if (isDue()) print(Table.printable(status));
  }

  /// Makes room for other output.
  public synchronized void clear() {
    if (drawn > 0) draw("");
  }

  public static String line(String what, long done, long total, Duration taken) {
    if (total <= 0 || done > total) return done == 0 ? what : "%s: %,d".formatted(what, done);
    int full = (int) (BAR_WIDTH * done / total);
    String bar = "#".repeat(full) + "-".repeat(BAR_WIDTH - full);
    String line = "%s [%s] %,d of %,d".formatted(what, bar, done, total);
    if (done == 0 || done == total || taken.toSeconds() < 2) return line;
    long left = (long) Math.ceil(taken.toMillis() / 1000.0 / done * (total - done));
    return line + ", %d:%02d left".formatted(left / 60, left % 60);
  }

  private boolean isDue() {
    if (isOff) return false;
    long now = System.nanoTime();
    if (!hasBegun) {
      hasBegun = true;
      isDrawing = keyboard.isAttended();
      shownAt = now;
      return isDrawing;
    }
    if (now - shownAt < (isDrawing ? AT_A_TERMINAL : IN_A_LOG).toNanos()) return false;
    shownAt = now;
    return true;
  }

  private void print(String line) {
    if (isDrawing) draw(line.substring(0, Math.min(line.length(), MAX_WIDTH)));
    else err().println(line);
    err().flush();
  }

  private void draw(String line) {
    err().print("\r" + line + " ".repeat(Math.max(0, drawn - line.length())) + "\r");
    err().flush();
    drawn = line.length();
  }

  private PrintWriter err() {
    return command.commandLine().getErr();
  }
}
