package io.skep.cli.move;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.cli.argument.ModelFolder;
import io.skep.cli.output.Problem;
import io.skep.converter.application.ApplicationCheck;
import io.skep.converter.application.Verdict;
import io.skep.converter.application.Verdict.Item;
import io.skep.converter.application.Verdict.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// The verdicts of `skep convert`: one for each argument that is an application's directory.
record Verdicts(List<Verdict> all) {

  /// @param results the output directory, which is skipped; null for none
  /// @throws Problem.Misuse if a directory cannot be read
  static Verdicts of(List<Path> arguments, @Nullable Path results, ApplicationCheck check) {
    var verdicts = new ArrayList<Verdict>();
    for (Path argument : arguments.stream().filter(Files::isDirectory).distinct().toList()) {
      try {
        Path skipped = results != null && Files.exists(results) ? results.toRealPath() : null;
        List<Path> files = ModelFolder.find(argument, _ -> true, skipped);
        if (files.stream().anyMatch(ApplicationCheck::showsApplication))
          verdicts.add(check.verdictOf(argument, files));
      } catch (IOException e) {
        throw new Problem.Misuse(
            "Cannot read '%s': %s".formatted(argument, ClientException.reason(e)));
      }
    }
    return new Verdicts(verdicts);
  }

  boolean has(Path argument) {
    return all.stream().anyMatch(verdict -> verdict.directory().equals(argument));
  }

  /// @param showsNotes whether to list the notes and the findings to review, or only to count them
  List<String> lines(boolean showsNotes) {
    var lines = new ArrayList<String>();
    for (Verdict verdict : all) {
      lines.add("");
      lines.add(
          "Verdict for %s%s: %s"
              .formatted(verdict.directory(), platformOf(verdict), verdict.outcome().words()));
      boolean hasReasons = !verdict.items(Kind.REASON).isEmpty();
      list("", verdict.items(Kind.REASON), lines);
      list(hasReasons ? "It also needs these changes:" : "", verdict.items(Kind.CHANGE), lines);
      if (showsNotes) {
        list("Behavior that can differ:", verdict.items(Kind.REVIEW), lines);
        list("Notes:", verdict.items(Kind.NOTE), lines);
      }
      if (hasReasons) continue;
      lines.add(
          "To move it, add skep-camunda7-spring-boot-starter and skep-camunda7-test, and run its tests.");
      int reviews = verdict.items(Kind.REVIEW).size();
      int notes = verdict.items(Kind.NOTE).size();
      if (!showsNotes && reviews + notes > 0)
        lines.add(
            "Places where behavior can differ: %d. Notes: %d. --notes lists them."
                .formatted(reviews, notes));
    }
    return lines;
  }

  private static String platformOf(Verdict verdict) {
    var parts = new StringJoiner(", ", " (", ")").setEmptyValue("");
    verdict.vendors().forEach(parts::add);
    verdict.springBoot().forEach(version -> parts.add("Spring Boot " + version));
    return parts.toString();
  }

  private static void list(String heading, List<Item> items, List<String> lines) {
    if (!items.isEmpty() && !heading.isEmpty()) lines.add(heading);
    int number = 0;
    for (Item item : items) {
      String line = item.line() == 0 ? "" : ":" + item.line();
      lines.add("  %d. %s%s: %s".formatted(++number, item.file(), line, item.message()));
      lines.add("     To do: " + item.advice());
    }
  }

  void addTo(ArrayNode applications) {
    for (Verdict verdict : all) {
      ObjectNode json = applications.addObject();
      json.put("directory", verdict.directory().toString());
      json.put("verdict", verdict.outcome().words());
      verdict.vendors().forEach(json.putArray("vendors")::add);
      verdict.springBoot().forEach(json.putArray("springBoot")::add);
      for (Kind kind : Kind.values()) {
        ArrayNode items = json.putArray(name(kind) + "s");
        for (Item item : verdict.items(kind))
          items
              .addObject()
              .put("topic", name(item.topic()))
              .put("file", item.file().toString())
              .put("line", item.line())
              .put("message", item.message())
              .put("advice", item.advice());
      }
    }
  }

  private static String name(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
