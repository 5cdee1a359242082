package io.skep.adapter.config.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Map;
import java.util.TreeMap;

/// Names with one value each. They are set below their key, or all together as a query string.
public final class Parameters {
  static final String KIND = "parameters";

  public static final ValueType<Map<String, String>> TYPE =
      new ValueType<>(
          KIND,
          "names with one value each below this key, or a query string such as a=1&b=2",
          Parameters::parse,
          Parameters::show);

  private Parameters() {}

  private static Map<String, String> parse(String query) {
    var parameters = new TreeMap<String, String>();
    for (String pair : Blanks.strip(query).split("&", -1)) {
      String[] parts = pair.split("=", 2);
      if (parts.length < 2
          || parameters.put(URLDecoder.decode(parts[0], UTF_8), URLDecoder.decode(parts[1], UTF_8))
              != null) throw new IllegalArgumentException();
    }
    return parameters;
  }

  private static String show(Map<String, String> parameters) {
    return parameters.entrySet().stream()
        .map(
            each ->
                URLEncoder.encode(each.getKey(), UTF_8)
                    + "="
                    + URLEncoder.encode(each.getValue(), UTF_8))
        .collect(joining("&"));
  }
}
