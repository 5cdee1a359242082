package io.skep.bootstrap.system;

import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Standard error, with a copy of the newest log lines for support bundles. The copy omits what
/// could contain variables: the lines of exporters and libraries other than Ratis, the levels below
/// `info`, and the messages in stack traces.
///
/// The logger prints a line with [#println(String)], and a stack trace with [#println(Object)].
public final class LogTee extends PrintStream {
  static final int MAX_CHARS = 256 << 10;
  private static final int MAX_LINE_CHARS = 4 << 10;
  private static final int MAX_FRAMES = 25;
  private static final Pattern HEAD = Pattern.compile("\\S+ \\S+ (?:INFO|WARN|ERROR) \\S+ - ");
  private static final Pattern THROWABLE =
      Pattern.compile("(\\s*(?:Caused by: |Suppressed: )?[\\w$]+\\.[\\w$.]+)(?::|$)");

  private static @Nullable LogTee installed;

  private final Deque<String> lines = new ArrayDeque<>();
  private int chars;
  private boolean keepsTrace;
  private int frames;

  LogTee(PrintStream target) {
    super(target, true, target.charset());
  }

  /// Replaces standard error, unless that was done before.
  public static synchronized void install() {
    if (installed != null) return;
    installed = new LogTee(System.err);
    System.setErr(installed);
  }

  /// See [io.skep.port.out.RecentLog#lines].
  static synchronized Optional<List<String>> installedLines() {
    return Optional.ofNullable(installed).map(LogTee::lines);
  }

  List<String> lines() {
    synchronized (lines) {
      return List.copyOf(lines);
    }
  }

  @Override
  public void println(@Nullable String line) {
    // First, because a full pipe blocks the output.
    keepLine(String.valueOf(line));
    super.println(line);
  }

  @Override
  public void println(@Nullable Object line) {
    String text = String.valueOf(line);
    keepTrace(text);
    super.println(text);
  }

  private void keepLine(String line) {
    Matcher head = HEAD.matcher(line);
    boolean isKept = head.lookingAt() && isFromServer();
    synchronized (lines) {
      keepsTrace = isKept;
      if (!isKept) return;
      // A part of a line could end within a quoted value, which would then not be recognized.
      add(
          line.length() > MAX_LINE_CHARS
              ? head.group() + "(%d characters)".formatted(line.length())
              : line.replaceAll("\\R", " "));
    }
  }

  private static boolean isFromServer() {
    String caller =
        StackWalker.getInstance()
            .walk(
                stack ->
                    stack
                        .map(StackWalker.StackFrame::getClassName)
                        .filter(name -> !name.equals(LogTee.class.getName()))
                        .filter(name -> !name.startsWith("org.slf4j."))
                        .findFirst())
            .orElse("");
    return caller.startsWith("io.skep.") || caller.startsWith("org.apache.ratis.");
  }

  private void keepTrace(String line) {
    Matcher throwable = THROWABLE.matcher(line);
    synchronized (lines) {
      if (!keepsTrace) return;
      if (line.startsWith("\t") && line.stripLeading().startsWith("at ")) {
        if (++frames <= MAX_FRAMES) add(line);
      } else if (throwable.lookingAt()) {
        frames = 0;
        add(throwable.group(1));
      }
    }
  }

  private void add(String line) {
    lines.addLast(line);
    chars += line.length();
    while (chars > MAX_CHARS) chars -= lines.removeFirst().length();
  }
}
