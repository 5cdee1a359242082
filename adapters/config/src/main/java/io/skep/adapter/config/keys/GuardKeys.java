package io.skep.adapter.config.keys;

import io.skep.adapter.access.AccessSettings;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.ValueType;
import io.skep.domain.access.caller.MaskGuard;
import io.skep.domain.guard.Guard;
import io.skep.domain.guard.GuardSettings;
import io.skep.domain.guard.NodeGuards;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Keys for the comparison of security settings between nodes.
public final class GuardKeys {
  private static final List<String> KINDS =
      Stream.of(Guard.Kind.values()).map(Guard.Kind::id).toList();

  static final Key<List<String>> ALLOW_MISSING =
      Key.optional(
          GuardSettings.ALLOW_MISSING_KEY,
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
          GuardSettings.ENFORCE_KEY,
          ValueType.bool(),
          "nodes are refused, unless a release before 0.4 created the cluster",
          "If `true` on one broker, an upgraded cluster refuses nodes that lack guards, instead of only reporting them. The cluster stores this, so `false` does not undo it. Gateways ignore this key");

  public static final List<Key<?>> ALL = List.of(ALLOW_MISSING, ENFORCE);

  private GuardKeys() {}

  /// The guards of a node.
  ///
  /// @param servesClients `false` for a broker without a gateway
  public static GuardSettings settings(
      Configuration configuration, AccessSettings access, boolean servesClients) {
    var active = new ArrayList<Guard>();
    if (!access.isOpen()) active.add(Guard.of(Guard.Kind.AUTHENTICATION));
    if (!access.isOpen() && access.hasAuthorizations())
      active.add(Guard.of(Guard.Kind.AUTHORIZATIONS));
    if (access.isMultiTenant()) active.add(Guard.of(Guard.Kind.MULTI_TENANCY));
    for (String pattern : access.personal().personal().patterns()) active.add(Guard.mask(pattern));
    if (access.personal().overwrite() != MaskGuard.Overwrite.ALLOW)
      active.add(Guard.of(Guard.Kind.OVERWRITE));
    List<String> declared = configuration.of(ALLOW_MISSING, List.of());
    List<Guard.Kind> exempt =
        Stream.of(Guard.Kind.values()).filter(kind -> declared.contains(kind.id())).toList();
    return new GuardSettings(
        new NodeGuards(active, exempt, servesClients), configuration.of(ENFORCE, false));
  }
}
