package io.skep.domain.access.caller;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/// Somebody who has proved who they are, without what they may: [Access#identify(Principal,
/// Access.Listener)] tells that, on any gateway and at any later time. It has no secret.
///
/// @param isClient whether the name is an application's, not a person's
/// @param issuer of the token; empty for a user with a password
/// @param claims of the token, as JSON has them: maps, lists, texts, numbers and booleans
/// @param passwordStamp differs for each password that the user has had; empty with a token
public record Principal(
    String name,
    boolean isClient,
    String issuer,
    Map<String, Object> claims,
    String passwordStamp) {

  public Principal {
    claims = Collections.unmodifiableMap(new LinkedHashMap<>(claims));
  }

  public static Principal withPassword(String name, String passwordStamp) {
    return new Principal(name, false, "", Map.of(), passwordStamp);
  }

  public boolean hasPassword() {
    return issuer.isEmpty();
  }

  /// Without the claims, which are personal data.
  @Override
  public String toString() {
    return hasPassword() ? name : name + " of " + issuer;
  }
}
