package io.skep.adapter.config.value;

import io.skep.domain.cluster.Address;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/// A kind of value that a key takes.
///
/// @param kind for the reference
/// @param accepts what a value may be, with unit and range, to follow "must be"
/// @param parser throws an [IllegalArgumentException] for what it does not accept
/// @param show the value as the configuration would spell it
public record ValueType<T>(
    String kind, String accepts, Function<String, T> parser, Function<T, String> show) {

  public static ValueType<String> text() {
    return new ValueType<>("text", "text", Function.identity(), Function.identity());
  }

  /// Text that is not empty.
  public static ValueType<String> name() {
    return new ValueType<>(
        "text",
        "a non-empty string",
        text -> {
          String name = Blanks.strip(text);
          if (name.isEmpty()) throw new IllegalArgumentException();
          return name;
        },
        Function.identity());
  }

  public static ValueType<Path> path() {
    return new ValueType<>(
        "path",
        "a path such as /var/lib/skep, ~/skep or ${HOME}/skep; a relative path starts from"
            + " the working directory",
        text -> {
          String path = Blanks.strip(text);
          // What a shell would have replaced: a folder of that name is a trap for who removes it.
          if (path.isEmpty() || path.startsWith("$") || path.matches("~[^/].*")) {
            throw new IllegalArgumentException();
          }
          return FilePaths.of(path);
        },
        Path::toString);
  }

  /// A path as Spring Boot has it, with or without `file:`.
  public static ValueType<Path> resource() {
    ValueType<Path> path = path();
    return new ValueType<>(
        path.kind(),
        "a path, which may begin with file: but not with classpath:",
        text -> {
          String location = Blanks.strip(text);
          if (location.startsWith("classpath:")) throw new IllegalArgumentException();
          return path.parser().apply(location.replaceFirst("^file:(//(?=/))?", ""));
        },
        path.show());
  }

  /// Texts separated by commas.
  public static ValueType<List<String>> texts() {
    return new ValueType<>(
        "list of texts",
        "strings separated by commas",
        text ->
            Arrays.stream(text.split(",")).map(Blanks::strip).filter(t -> !t.isEmpty()).toList(),
        texts -> String.join(",", texts));
  }

  /// 0 stands for any free port.
  public static ValueType<Integer> port() {
    return number("port", 0, 65535, "a port from 1 to 65535, or 0 for any free port");
  }

  public static ValueType<Integer> number(int min, int max) {
    return number(
        "number",
        min,
        max,
        max == Integer.MAX_VALUE
            ? "a whole number of %d or more".formatted(min)
            : "a whole number from %d to %d".formatted(min, max));
  }

  private static ValueType<Integer> number(String kind, int min, int max, String accepts) {
    return new ValueType<>(
        kind,
        accepts,
        text -> {
          int number = Integer.parseInt(Blanks.strip(text));
          if (number < min || number > max) throw new IllegalArgumentException();
          return number;
        },
        String::valueOf);
  }

  /// A part of a whole.
  public static ValueType<Double> ratio() {
    return new ValueType<>(
        "ratio",
        "a number between 0 and 1, such as 0.9",
        text -> {
          double ratio = Double.parseDouble(Blanks.strip(text));
          if (!(ratio > 0 && ratio < 1)) throw new IllegalArgumentException();
          return ratio;
        },
        String::valueOf);
  }

  /// @param min in bytes
  /// @param max in bytes, below 2 GiB
  public static ValueType<Integer> size(long min, long max) {
    return new ValueType<>(
        "size",
        "a size from %s to %s, such as 512KB, 4MB or a number of bytes"
            .formatted(Sizes.show(min), Sizes.show(max)),
        text -> {
          long bytes = Sizes.parse(text);
          if (bytes < min || bytes > max) throw new IllegalArgumentException();
          return Math.toIntExact(bytes);
        },
        bytes -> Sizes.show(bytes));
  }

  /// @param min in bytes
  public static ValueType<Long> diskSize(long min) {
    return new ValueType<>(
        "disk size",
        "a size of %s or more, such as 512MB, 2GB or a number of bytes".formatted(Sizes.show(min)),
        text -> {
          long bytes = Sizes.parse(text);
          if (bytes < min) throw new IllegalArgumentException();
          return bytes;
        },
        Sizes::show);
  }

  public static ValueType<Duration> duration(Duration min) {
    return new ValueType<>(
        "duration",
        "a duration of %s or more, such as 500ms, 10s, 5m, 1h, PT10S or a number of milliseconds"
            .formatted(Durations.show(min)),
        text -> {
          Duration duration = Durations.parse(text);
          if (duration.compareTo(min) < 0) throw new IllegalArgumentException();
          return duration;
        },
        Durations::show);
  }

  public static ValueType<Boolean> bool() {
    return new ValueType<>(
        "boolean",
        "true or false (or yes and no, on and off, 1 and 0)",
        text ->
            switch (Blanks.strip(text).toLowerCase(Locale.ROOT)) {
              case "true", "yes", "on", "1" -> true;
              case "false", "no", "off", "0" -> false;
              default -> throw new IllegalArgumentException();
            },
        String::valueOf);
  }

  /// One of some words, in any case.
  public static ValueType<String> choice(String... words) {
    return new ValueType<>(
        "choice",
        "one of " + String.join(", ", words),
        text ->
            Arrays.stream(words)
                .filter(word -> word.equalsIgnoreCase(Blanks.strip(text)))
                .findFirst()
                .orElseThrow(IllegalArgumentException::new),
        Function.identity());
  }

  /// One or more.
  public static ValueType<List<String>> names() {
    return new ValueType<>(
        "list of names",
        "one or more names, separated by commas",
        text -> {
          List<String> names =
              Arrays.stream(text.split(","))
                  .map(Blanks::strip)
                  .filter(name -> !name.isEmpty())
                  .toList();
          if (names.isEmpty()) throw new IllegalArgumentException();
          return names;
        },
        names -> String.join(",", names));
  }

  public static ValueType<List<Address>> addresses() {
    return new ValueType<>(
        "list of addresses",
        "addresses like host:26502, separated by commas",
        text ->
            Arrays.stream(Blanks.strip(text).split(","))
                .map(Blanks::strip)
                .filter(part -> !part.isEmpty())
                .map(Address::parse)
                .toList(),
        addresses -> String.join(",", addresses.stream().map(Address::toString).toList()));
  }

  public boolean isList() {
    return kind.startsWith("list");
  }

  /// Whether what is below the key's name is part of its value.
  public boolean isTree() {
    return kind.equals("tree") || kind.equals(Parameters.KIND);
  }

  /// Whether an empty value says something. If not, it counts as not set, as it does with Zeebe.
  public boolean takesEmpty() {
    return isList() || kind.equals("text");
  }
}
