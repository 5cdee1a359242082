package io.skep.domain.engine;

import io.skep.domain.encoding.Numbered;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The rules by which a deployed version of a process or decision computes its results, named after
/// the release that introduced them. A version keeps its rules, so an upgrade changes no result.
///
/// They consist of the features that [belong to a version][Feature#belongsToVersion]. The constants
/// are in ascending order.
@NullMarked
public enum ModelRules implements Numbered {
  RELEASE_0_4(16, "0.4"),
  RELEASE_0_5(17, "0.5"),
  RELEASE_0_6(18, "0.6");

  /// The rules of a new or edited file.
  public static final ModelRules CURRENT = RELEASE_0_6;

  /// The `zeebe:property` with which a file selects its rules.
  public static final String PROPERTY = "skep.rules";

  /// How many of the newest version numbers a deployment searches for the same bytes, besides the
  /// default version, to inherit their rules. Each may have to be read from the disk.
  public static final int SEARCHED_VERSIONS = 50;

  private final int logicVersion;
  private final String release;

  ModelRules(int logicVersion, String release) {
    this.logicVersion = logicVersion;
    this.release = release;
  }

  /// The rules under which the log entries of a logic version ran, or the oldest rules.
  public static ModelRules ofLogic(int logicVersion) {
    if (logicVersion >= RELEASE_0_6.logicVersion) return RELEASE_0_6;
    return logicVersion == RELEASE_0_5.logicVersion ? RELEASE_0_5 : RELEASE_0_4;
  }

  /// The rules with a name such as `0.5`, or `null` if there are none.
  public static @Nullable ModelRules named(String release) {
    for (ModelRules rules : values()) if (rules.release.equals(release)) return rules;
    return null;
  }

  /// All names, for a message: `0.4, 0.5, 0.6`.
  public static String names() {
    return Arrays.stream(values()).map(ModelRules::release).collect(Collectors.joining(", "));
  }

  /// The name that users see, such as `0.5`.
  public String release() {
    return release;
  }

  @Override
  public int number() {
    return logicVersion;
  }

  /// Whether a version with these rules can have a feature. True for every feature that does not
  /// belong to a version.
  public boolean has(Feature feature) {
    return !feature.belongsToVersion() || feature.isIn(logicVersion);
  }
}
