package io.skep.adapter.rest.http;

import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import io.skep.http.Headers;
import io.skep.port.in.session.Sessions.Presented;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The cookies of a request.
public final class Cookies {
  /// Of the cookie, and of the header that repeats it.
  public static final String CSRF = "X-CSRF-TOKEN";

  /// A session is spread over so many cookies at most.
  public static final int MAX_PARTS = 4;

  /// Ends each part but the last, so that parts of a former session are not taken for this one's.
  public static final String GOES_ON = "~";

  /// What `POST /api/login` sets, under the names that clients of Operate and Tasklist look for.
  public static final List<String> OF_APPLICATIONS = List.of("OPERATE-SESSION", "TASKLIST-SESSION");

  /// Stands in such a cookie between the session and its token against forgery.
  public static final String BEFORE_TOKEN = "!";

  private static final String SESSION = "skep-session";

  private final Headers headers;
  private final Map<String, String> values = new LinkedHashMap<>();

  public Cookies(Headers headers) {
    this.headers = headers;
    String header = headers.get("cookie");
    if (header == null) return;
    // Of two with the same name, browsers send that of the longer path first.
    for (Cookie cookie : ServerCookieDecoder.LAX.decodeAll(header))
      values.putIfAbsent(cookie.name(), cookie.value());
  }

  /// The name of the cookie that has a part of the session.
  ///
  /// @param index from 0
  public static String part(int index) {
    return index == 0 ? SESSION : SESSION + "-" + index;
  }

  /// `null` if there is none of this name.
  public @Nullable String get(String name) {
    return values.get(name);
  }

  /// The oldest first.
  public Set<String> names() {
    return values.keySet();
  }

  /// `null` if there is none, or a part is missing.
  public @Nullable Presented session(boolean isChange) {
    if (!values.containsKey(SESSION)) return ofApplication(isChange);
    var sealed = new StringBuilder();
    for (int index = 0; index < MAX_PARTS; index++) {
      String part = values.get(part(index));
      if (part == null || part.isEmpty()) return null;
      if (!part.endsWith(GOES_ON))
        return new Presented(sealed + part, headers.get("x-csrf-token"), isChange);
      sealed.append(part, 0, part.length() - GOES_ON.length());
    }
    return null;
  }

  /// Some clients send the cookie alone, so it has the token in it. That counts only if no browser
  /// has sent it, which would do so for any page; browsers name the origin of every change.
  private @Nullable Presented ofApplication(boolean isChange) {
    for (String name : OF_APPLICATIONS) {
      String value = values.get(name);
      int mark = value == null ? -1 : value.indexOf(BEFORE_TOKEN);
      if (value == null || mark < 0) continue;
      boolean isOfBrowser = headers.get("origin") != null || headers.get("sec-fetch-site") != null;
      String token = isOfBrowser ? headers.get("x-csrf-token") : value.substring(mark + 1);
      return new Presented(value.substring(0, mark), token, isChange);
    }
    return null;
  }
}
