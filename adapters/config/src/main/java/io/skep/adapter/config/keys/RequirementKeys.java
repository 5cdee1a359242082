package io.skep.adapter.config.keys;

import io.skep.adapter.access.AccessSettings;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.ValueType;
import io.skep.domain.access.caller.MaskGuard;
import io.skep.domain.requirement.NodeRequirements;
import io.skep.domain.requirement.Requirement;
import io.skep.domain.requirement.RequirementSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Keys for the comparison of security settings between nodes.
public final class RequirementKeys {
  private static final List<String> KINDS =
      Stream.of(Requirement.Kind.values()).map(Requirement.Kind::id).toList();

  static final Key<List<String>> ALLOW_MISSING =
      Key.optional(
          RequirementSettings.ALLOW_MISSING_KEY,
          new ValueType<>(
              "list of guards",
              "any of %s, separated by commas".formatted(String.join(", ", KINDS)),
              text ->
                  ValueType.texts().parser().apply(text).stream()
                      .map(ValueType.choice(KINDS.toArray(String[]::new)).parser())
                      .toList(),
              kinds -> String.join(",", kinds)),
          "none",
          "Guards that this node lacks on purpose. It is neither refused nor reported for them");
  static final Key<Boolean> ENFORCE =
      Key.optional(
          RequirementSettings.ENFORCE_KEY,
          ValueType.bool(),
          "nodes are refused, unless a release before 0.4 created the cluster",
          "If `true` on one broker, an upgraded cluster refuses nodes that lack guards, instead of only reporting them. The cluster stores this, so `false` does not undo it. Gateways ignore this key");

  public static final List<Key<?>> ALL = List.of(ALLOW_MISSING, ENFORCE);

  private RequirementKeys() {}

  /// The guards of a node.
  ///
  /// @param servesClients `false` for a broker without a gateway
  public static RequirementSettings settings(
      Configuration configuration, AccessSettings access, boolean servesClients) {
    var active = new ArrayList<Requirement>();
    if (!access.isOpen()) active.add(Requirement.of(Requirement.Kind.AUTHENTICATION));
    if (!access.isOpen() && access.hasAuthorizations())
      active.add(Requirement.of(Requirement.Kind.AUTHORIZATIONS));
    if (access.isMultiTenant()) active.add(Requirement.of(Requirement.Kind.MULTI_TENANCY));
    for (String pattern : access.personal().personal().patterns())
      active.add(Requirement.mask(pattern));
    if (access.personal().overwrite() != MaskGuard.Overwrite.ALLOW)
      active.add(Requirement.of(Requirement.Kind.OVERWRITE));
    List<String> declared = configuration.of(ALLOW_MISSING, List.of());
    List<Requirement.Kind> exempt =
        Stream.of(Requirement.Kind.values()).filter(kind -> declared.contains(kind.id())).toList();
    return new RequirementSettings(
        new NodeRequirements(active, exempt, servesClients), configuration.of(ENFORCE, false));
  }
}
