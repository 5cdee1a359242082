package io.skep.domain.engine.admin.savedview;

/// The account that owns a saved view. Two owners are the same only if all components are equal, so
/// a new account inherits nothing from a deleted one with the same name.
///
/// @param name empty without authentication
/// @param isClient whether the name is an application's, not a person's
/// @param userKey the key of a user with a password in the directory; otherwise 0
/// @param subject the claim `sub` of a user of an identity provider; otherwise empty
public record ViewOwner(String name, boolean isClient, long userKey, String subject) {}
