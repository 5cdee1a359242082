package io.skep.domain.cluster;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The oldest release that may run in one cluster with this one. Earlier ones exist only as data.
@NullMarked
public final class PreviousRelease {
  /// Its name, for messages.
  public static final String NAME = "0.6";

  /// Its logic version. A leader writes no lower one.
  public static final int LOGIC_VERSION = 18;

  private static final Pattern OLDER = Pattern.compile("0\\.[1-5]\\..*");

  private PreviousRelease() {}

  /// Whether a node with this version, such as `0.5.0`, is older than the previous release.
  public static boolean isNewerThan(String version) {
    return OLDER.matcher(version).matches();
  }
}
