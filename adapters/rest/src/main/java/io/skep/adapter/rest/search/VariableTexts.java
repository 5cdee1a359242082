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
import io.skep.domain.search.JsonMembers;
import io.skep.domain.search.NumberTexts;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Pattern;

/// Values of variables are JSON as text, so that the text Ada is `"Ada"` with its quotes. What
/// clients give without quotes, as most do at first, is taken for a text if it is nothing else.
public final class VariableTexts {
  private static final ObjectMapper STRICT =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  /// From this magnitude on, a 64-bit float cannot represent every integer.
  private static final double INEXACT_FROM = 0x1p53;

  private static final Pattern NO_LEADING_ZERO = Pattern.compile("-?[1-9]");

  private VariableTexts() {}

  /// The canonical texts that a given value may stand for: the one that a variable with this value
  /// would have, and those of equal numbers.
  public static List<Object> of(String given) {
    String stored = stored(given);
    var texts = new LinkedHashSet<Object>(List.of(stored));
    texts.addAll(NumberTexts.of(isLargeNumber(given) ? given.strip() : stored));
    return List.copyOf(texts);
  }

  /// The JSON text that a given bound of a range stands for.
  static String bound(String given) {
    return isLargeNumber(given) ? given.strip() : stored(given);
  }

  /// Other numbers are rounded as in a variable, so `0.10000000000000001` means `0.1`. Rounding a
  /// large one would give another integer.
  private static boolean isLargeNumber(String given) {
    String text = given.strip();
    return NO_LEADING_ZERO.matcher(text).lookingAt()
        && JsonMembers.isNumber(text)
        && Math.abs(Double.parseDouble(text)) >= INEXACT_FROM;
  }

  private static String stored(String given) {
    // It is made a tree, to see whether it is JSON.
    if (given.length() > Limit.SEARCH_VALUES.max())
      Limit.SEARCH_VALUES.check(JsonLimits.values(given.getBytes(UTF_8)));
    try {
      // The domain's parser is lenient, and would take some texts for JSON that are none.
      if (!STRICT.readTree(given).isMissingNode()) return new String(canonical(given), UTF_8);
    } catch (JsonProcessingException | JsonSyntaxException e) {
      // A text without quotes.
    }
    return new String(Json.quote(given), UTF_8);
  }

  private static byte[] canonical(String json) {
    return JsonObject.parse(("{\"value\":" + json + "}").getBytes(UTF_8)).value(0);
  }

  /// The patterns that a given one may stand for.
  static String[] patternsOf(String given) {
    return given.startsWith("\"") ? new String[] {given} : new String[] {given, '"' + given + '"'};
  }
}
