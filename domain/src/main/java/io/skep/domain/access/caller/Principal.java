package io.skep.domain.access.caller;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/// An authenticated identity, without its rights and without secrets. Any gateway can later look up
/// the current rights with [Access#identify(Principal, Access.Listener)].
///
/// @param isClient whether the name is an application's, not a person's
/// @param issuer of the token; empty for a user with a password
/// @param claims of the token, as parsed JSON: maps, lists, strings, numbers and booleans
/// @param passwordStamp changes whenever the user's password does; empty with a token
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
