package io.skep.converter.application;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.converter.application.Verdict.Item;
import io.skep.converter.application.Verdict.Kind;
import io.skep.converter.application.Verdict.Topic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/// Adds the items of one topic to those of a verdict.
record Items(Topic topic, Set<Item> all) {

  Items about(Topic other) {
    return new Items(other, all);
  }

  void add(Kind kind, Path file, int line, String message, String advice) {
    all.add(new Item(kind, topic, file, line, message, advice));
  }

  /// What was not read may not work, so it counts as a change.
  ///
  /// @param reason a clause
  void unchecked(Path file, int line, String reason, String advice) {
    add(Kind.CHANGE, file, line, "Not checked: " + reason + ".", advice);
  }

  /// Returns a file's text, or an empty text after reporting that it cannot be read. Bytes of
  /// another encoding are replaced; they occur in comments and strings.
  String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8).replaceFirst("^\uFEFF", "");
    } catch (IOException e) {
      unchecked(file, 0, "the file cannot be read (" + e + ")", "Make it readable.");
      return "";
    }
  }
}
