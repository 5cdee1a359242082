package io.skep.domain.engine.process.deployment;

/// The binding type of a reference: which version of a deployed resource its id means.
///
/// @param versionTag for [Kind#VERSION_TAG], else empty
public record Binding(Kind kind, String versionTag) {
  public static final Binding LATEST = new Binding(Kind.LATEST, "");
  public static final Binding DEPLOYMENT = new Binding(Kind.DEPLOYMENT, "");

  public enum Kind {
    /// The newest version when the element needs it.
    LATEST,
    /// The version that was deployed together with the process.
    DEPLOYMENT,
    /// The newest version with a tag.
    VERSION_TAG
  }

  public static Binding taggedWith(String versionTag) {
    return new Binding(Kind.VERSION_TAG, versionTag);
  }

  /// The phrase that describes this binding in a "not found" message; empty for [#LATEST].
  public String describe() {
    return switch (kind) {
      case LATEST -> "";
      case DEPLOYMENT -> " in the deployment of the process";
      case VERSION_TAG -> " with version tag '%s'".formatted(versionTag);
    };
  }
}
