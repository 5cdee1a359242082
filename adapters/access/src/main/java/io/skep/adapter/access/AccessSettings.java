package io.skep.adapter.access;

import io.skep.domain.access.ClaimPath;
import io.skep.domain.access.caller.MaskGuard;
import io.skep.domain.access.caller.Role;
import io.skep.port.in.directory.CopySettings;
import io.skep.port.in.directory.DirectorySettings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Authentication settings. Without users and identity providers, every caller may do everything.
///
/// @param users the file of users, or `null`
/// @param hasDirectoryUsers whether the directory's users can sign in with their passwords
/// @param providers the identity providers whose tokens are accepted
/// @param isMultiTenant whether tenants are isolated from each other
/// @param hasAuthorizations if not, the directory's users may do everything
/// @param personal the variables that are masked for callers who lack the permission, and whether
///   those may overwrite them
public record AccessSettings(
    @Nullable Path users,
    boolean hasDirectoryUsers,
    List<IdentityProvider> providers,
    boolean isMultiTenant,
    boolean hasAuthorizations,
    CopySettings copy,
    DirectorySettings directory,
    MaskGuard personal) {

  /// Whether callers need no authentication.
  public boolean isOpen() {
    return !hasPasswords() && providers.isEmpty();
  }

  /// Whether password authentication is enabled.
  public boolean hasPasswords() {
    return users != null || hasDirectoryUsers;
  }

  /// An identity provider that speaks OpenID Connect. It has an issuer, keys, or both.
  ///
  /// @param id in the configuration
  /// @param issuer as tokens name it; `null` if they may name any
  /// @param keys where its keys are, or `null` to ask the issuer
  /// @param moreKeys further places with keys
  /// @param audiences a token has to be made out for one of these; empty for any
  /// @param clockSkew for so long a token counts before its beginning and after its end
  /// @param roles of every token, beside those it names itself
  /// @param hasSkepsDefaults whether a token without the claim for its name is named by `sub`,
  ///   `client_id` or `azp`, and one that names no tenant has the default one
  public record IdentityProvider(
      String id,
      @Nullable URI issuer,
      @Nullable URI keys,
      List<URI> moreKeys,
      List<String> audiences,
      Duration clockSkew,
      Claims claims,
      Set<Role> roles,
      boolean hasSkepsDefaults) {

    /// What principals and messages call it: its issuer, or else the place of its keys.
    public String issuerName() {
      return String.valueOf(issuer == null ? keys : issuer);
    }
  }

  /// Where a provider's tokens say what; `null` where they do not.
  ///
  /// @param prefersName whether a token with a name and a client id is a user's
  /// @param cliClientId the client through which people sign in on the command line: a token of it
  ///   that names a user is that user's
  public record Claims(
      ClaimPath name,
      @Nullable ClaimPath clientId,
      boolean prefersName,
      @Nullable String cliClientId,
      @Nullable ClaimPath groups,
      @Nullable ClaimPath roles,
      @Nullable ClaimPath tenants) {}
}
