package io.skep.domain.engine.kernel.trace;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Validates and truncates the header `tracestate`, following section 3.3 of W3C Trace Context.
final class VendorState {
  /// The minimum length that W3C asks implementations to propagate.
  private static final int MAX_LENGTH = 512;

  private static final int MAX_MEMBERS = 32;

  /// Members longer than this are dropped first if the header is too long.
  private static final int LONG_MEMBER = 128;

  private static final Pattern MEMBER =
      Pattern.compile("[a-z0-9][a-z0-9_*/@-]{0,255}=[\\x20-\\x7e&&[^,=]]{1,256}");

  private VendorState() {}

  /// The header without blanks and empty members, cut to 512 characters by whole members. Empty if
  /// it is missing or malformed.
  static String clean(@Nullable String header) {
    if (header == null) return "";
    var members = new ArrayList<String>();
    var keys = new HashSet<String>();
    for (String part : header.split(",", -1)) {
      String member = part.strip();
      if (member.isEmpty()) continue;
      if (members.size() == MAX_MEMBERS
          || !MEMBER.matcher(member).matches()
          || !keys.add(member.substring(0, member.indexOf('=')))) return "";
      members.add(member);
    }
    for (int i = members.size() - 1; i >= 0 && isTooLong(members); i--)
      if (members.get(i).length() > LONG_MEMBER) members.remove(i);
    while (isTooLong(members)) members.removeLast();
    return String.join(",", members);
  }

  private static boolean isTooLong(List<String> members) {
    int length = members.size() - 1;
    for (String member : members) length += member.length();
    return length > MAX_LENGTH;
  }
}
