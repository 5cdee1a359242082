package io.skep.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.FormatMethod;
import io.skep.api.View;
import io.skep.api.model.FoundPage;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The output of a command: text and tables for people, JSON for programs.
public final class Output {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(names = "--json", description = "Print the result as JSON")
  private boolean json;

  private boolean hasMatchedNothing;

  /// The output of a command that does not have this class as a mixin.
  public static Output of(CommandSpec command) {
    var output = new Output();
    output.command = command;
    return output;
  }

  /// Whether a program reads along; then the answer was written and there is nothing to add.
  public boolean tookJson(JsonNode answer) {
    if (!json) return false;
    print(answer.isMissingNode() ? "{}" : answer.toPrettyString());
    return true;
  }

  public boolean tookJson(View answer) {
    return tookJson(answer.json());
  }

  @FormatMethod
  public void say(String line, Object... values) {
    print(line.formatted(values));
  }

  /// Prints a progress line immediately. JSON output omits it, and contains only the result.
  public void progress(String line) {
    if (json) return;
    print(line);
    out().flush();
  }

  public void table(Table table) {
    table.print(out());
  }

  /// Prints a table, or the text `none` if it has no rows.
  public void table(Table table, String none) {
    if (table.isEmpty()) none(none);
    else table(table);
  }

  /// Says that the command matched nothing, unless a program reads the output. Names among its
  /// arguments are then checked for typos.
  public void none(String line) {
    hasMatchedNothing = true;
    if (!json) print(line);
  }

  public boolean hasMatchedNothing() {
    return hasMatchedNothing;
  }

  /// A page of a search, or the words for none.
  public void page(View answer, FoundPage page, Table table, String none) {
    if (tookJson(answer)) return;
    table(table, none);
    String more = page.hasMoreTotalItems() ? "more than " : "";
    if (!table.isEmpty() && (page.totalItems() > table.size() || !more.isEmpty()))
      say("%d of %s%d; --limit shows more", table.size(), more, page.totalItems());
  }

  /// For people, beside a result that a program may read.
  public void warn(String line) {
    command.commandLine().getErr().println(Controls.shown(line));
    command.commandLine().getErr().flush();
  }

  public boolean isJson() {
    return json;
  }

  /// A text of several lines, whole, with each line indented.
  public void lines(int indent, String text) {
    text.lines()
        .forEach(line -> print((" ".repeat(indent) + line.replace("\t", "    ")).stripTrailing()));
  }

  /// Whatever is printed may hold texts of users.
  private void print(String lines) {
    out().println(Controls.shown(lines));
  }

  private PrintWriter out() {
    return command.commandLine().getOut();
  }

  /// A timestamp of the API without its fraction of a second, such as `2026-03-01 09:30:00 UTC`.
  /// Any other text is unchanged.
  public static String time(String text) {
    return text.matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?Z")
        ? text.substring(0, 10) + " " + text.substring(11, 19) + " UTC"
        : text;
  }

  /// A constant of the API, such as `SERVICE_TASK`, as words.
  public static String words(String constant) {
    return constant.toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /// Epoch milliseconds, formatted like [#time(String)].
  public static String time(long epochMs) {
    return time(Instant.ofEpochMilli(epochMs).toString());
  }
}
