package io.skep.domain.cluster.layout;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The name of a broker in a zone, such as `east_0`.
///
/// @param index counts from 0 in each zone, up to [#MAX_INDEX]
public record BrokerId(String zone, int index) {
  public static final int MAX_INDEX = 999;

  /// Higher than any node ID that can be configured without a zone.
  private static final int FIRST_NODE_ID = 10_000;

  /// A prime, so that names that differ in one character get different ranges of node IDs.
  private static final int RANGES = 9_973;

  private static final Pattern TEXT = Pattern.compile("(" + Zone.NAME + ")_(0|[1-9][0-9]{0,2})");

  /// Parses a name. Returns `null` if the text is none.
  public static @Nullable BrokerId parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    return matcher.matches()
        ? new BrokerId(matcher.group(1), Integer.parseInt(matcher.group(2)))
        : null;
  }

  /// Whether a node ID is that of a broker that is configured with a zone.
  public static boolean isZoned(int nodeId) {
    return nodeId >= FIRST_NODE_ID;
  }

  /// The node ID of the broker that is configured with this zone and index. It depends on nothing
  /// else, and ends with the index. Data directories store it, so the formula must never change.
  public int nodeId() {
    return FIRST_NODE_ID + Math.floorMod(zone.hashCode(), RANGES) * (MAX_INDEX + 1) + index;
  }

  @Override
  public String toString() {
    return zone + "_" + index;
  }
}
