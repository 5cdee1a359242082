package io.skep.adapter.config.value;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// Reads lists of web origins, in the form that a Content-Security-Policy takes.
public final class Origins {
  private static final Pattern ORIGIN =
      Pattern.compile("https?://(\\*|(\\*\\.)?[a-z0-9-]++(\\.[a-z0-9-]++)*+)(:[0-9]{1,5})?");

  private Origins() {}

  /// Each value has its scheme, which is `https` if none was given, and no slash at its end.
  public static ValueType<List<String>> type() {
    ValueType<List<String>> texts = ValueType.texts();
    return new ValueType<>(
        "list of hosts",
        "hosts without a path, separated by commas, such as images.example.com,"
            + " *.example.com or http://intranet:8000; the default scheme is https, and * matches"
            + " any host",
        text -> texts.parser().apply(text).stream().map(Origins::origin).toList(),
        texts.show());
  }

  private static String origin(String text) {
    String host = text.toLowerCase(Locale.ROOT).replaceFirst("/$", "");
    String origin = host.contains("://") ? host : "https://" + host;
    if (!ORIGIN.matcher(origin).matches()) throw new IllegalArgumentException();
    return origin;
  }
}
