package io.skep.gateway.privacy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.admin.erasure.SearchedValues.Match;
import io.skep.domain.engine.admin.savedview.SavedView;
import java.net.URLDecoder;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Searches a saved view for the values of an erasure.
final class ViewTexts {
  private static final Pattern BARE_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");

  private ViewTexts() {}

  /// Whether a value is in the view's name, filters, charts or owner's name, also within a word.
  /// Queries are decoded first, because a URL can spell the same text in many ways.
  static boolean contain(SavedView view, SearchedValues values) {
    return Stream.concat(view.content().texts().stream(), Stream.of(view.owner().name()))
        .flatMap(text -> Stream.of(text, decoded(text)))
        .anyMatch(text -> values.in(text) != Match.NONE);
  }

  /// Like a browser, keeps a percent sign that starts no escape.
  private static String decoded(String text) {
    return URLDecoder.decode(BARE_PERCENT.matcher(text).replaceAll("%25"), UTF_8);
  }
}
