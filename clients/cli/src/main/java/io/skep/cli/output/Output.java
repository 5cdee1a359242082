package io.skep.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.FormatMethod;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The output of a command: text and tables for people, JSON for programs.
public final class Output {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(names = "--json", description = "Shows what the server answered, as JSON")
  private boolean json;

  /// Whether a program reads along; then the answer was written and there is nothing to add.
  public boolean tookJson(JsonNode answer) {
    if (!json) return false;
    print(answer.isMissingNode() ? "{}" : answer.toPrettyString());
    return true;
  }

  @FormatMethod
  public void say(String line, Object... values) {
    print(line.formatted(values));
  }

  /// How far something is, at once; programs are told the result alone.
  public void progress(String line) {
    if (json) return;
    print(line);
    out().flush();
  }

  public void table(Table table) {
    table.print(out());
  }

  /// A page of a search, or the words for none.
  public void page(JsonNode answer, Table table, String none) {
    if (tookJson(answer)) return;
    int shown = answer.path("items").size();
    if (shown == 0) {
      print(none);
      return;
    }
    table(table);
    long total = answer.path("page").path("totalItems").asLong(shown);
    String more = answer.path("page").path("hasMoreTotalItems").asBoolean() ? "more than " : "";
    if (total > shown || !more.isEmpty()) say("%d of %s%d; --limit shows more", shown, more, total);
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

  /// The fields of each item, by their names in the API.
  public static void fill(Table table, JsonNode answer, List<String> fields) {
    for (JsonNode item : answer.path("items"))
      table.row(fields.stream().map(field -> text(item, field)).toList());
  }

  /// Empty if there is no value. Times without their fraction of a second.
  public static String text(JsonNode item, String field) {
    JsonNode value = item.path(field);
    if (value.isMissingNode() || value.isNull()) return "";
    if (value.isContainerNode()) return value.toString();
    return shortened(value.asText());
  }

  /// A constant of the API, such as `SERVICE_TASK`, as words.
  public static String words(JsonNode item, String field) {
    return text(item, field).toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /// Epoch milliseconds, as [#text] gives times.
  public static String time(long epochMs) {
    return shortened(Instant.ofEpochMilli(epochMs).toString());
  }

  private static String shortened(String text) {
    return text.matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?Z")
        ? text.substring(0, 10) + " " + text.substring(11, 19)
        : text;
  }
}
