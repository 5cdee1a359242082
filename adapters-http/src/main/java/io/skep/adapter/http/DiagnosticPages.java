package io.skep.adapter.http;

import io.skep.http.Response;
import io.skep.port.out.RecentLog;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Set;
import javax.inject.Inject;

/// The thread dump and the recent log lines. Neither waits for a partition.
final class DiagnosticPages {
  static final String THREADS = "/actuator/threaddump";
  static final String LOG = "/actuator/logfile";

  /// Only administrators may read them.
  static final Set<String> PATHS = Set.of(THREADS, LOG);

  private static final String TEXT = "text/plain; charset=utf-8";
  private static final int MAX_FRAMES = 200;

  private final RecentLog log;

  @Inject
  DiagnosticPages(RecentLog log) {
    this.log = log;
  }

  /// The platform threads, which include those that apply log entries.
  static Response threads() {
    var text = new StringBuilder();
    for (ThreadInfo thread :
        ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, MAX_FRAMES)) {
      text.append("\"%s\" %s".formatted(thread.getThreadName(), thread.getThreadState()));
      if (thread.getLockName() != null) text.append(" on ").append(thread.getLockName());
      if (thread.getLockOwnerName() != null)
        text.append(" owned by \"").append(thread.getLockOwnerName()).append('"');
      for (StackTraceElement frame : thread.getStackTrace()) text.append("\n\tat ").append(frame);
      text.append("\n\n");
    }
    return Responses.text(TEXT, text.toString());
  }

  Response log() {
    return log.lines()
        .map(lines -> Responses.text(TEXT, String.join("\n", lines) + "\n"))
        .orElseGet(
            () ->
                Responses.error(
                    404,
                    "Not Found",
                    LOG,
                    "Expected a process with its own log, but this broker is embedded in another program"));
  }
}
