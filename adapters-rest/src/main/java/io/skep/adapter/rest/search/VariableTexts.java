package io.skep.adapter.rest.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonSyntaxException;
import io.skep.domain.limit.JsonLimits;
import io.skep.domain.limit.Limit;
import java.util.List;

/// Values of variables are JSON as text, so that the text Ada is `"Ada"` with its quotes. What
/// clients give without quotes, as most do at first, is taken for a text if it is nothing else.
public final class VariableTexts {
  private static final ObjectMapper STRICT =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private VariableTexts() {}

  /// The canonical texts that a given value may stand for.
  public static List<Object> of(String given) {
    // It is made a tree, to see whether it is JSON.
    if (given.length() > Limit.SEARCH_VALUES.max())
      Limit.SEARCH_VALUES.check(JsonLimits.values(given.getBytes(UTF_8)));
    try {
      // The domain's parser is lenient, and would take some texts for JSON that are none.
      if (!STRICT.readTree(given).isMissingNode())
        return List.of(new String(canonical(given), UTF_8));
    } catch (JsonProcessingException | JsonSyntaxException e) {
      // A text without quotes.
    }
    return List.of(new String(Json.quote(given), UTF_8));
  }

  private static byte[] canonical(String json) {
    return JsonObject.parse(("{\"value\":" + json + "}").getBytes(UTF_8)).value(0);
  }

  /// The patterns that a given one may stand for.
  static String[] patternsOf(String given) {
    return given.startsWith("\"") ? new String[] {given} : new String[] {given, '"' + given + '"'};
  }
}
