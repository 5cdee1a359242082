package io.skep.adapter.connector.identity;

import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.setting.IdentitySettings;
import java.time.InstantSource;
import java.util.Map;

/// The identities of one gateway. Nothing is read or requested before a job may use one.
public record PodIdentities(PodIdentity aws, PodIdentity azure) {
  /// Creates both, without credentials.
  ///
  /// @param variables the environment, in which the platform describes the identities
  /// @param time by which credentials expire
  public static PodIdentities of(
      IdentitySettings settings,
      Map<String, String> variables,
      GuardedHttp http,
      InstantSource time) {
    var platform = new Platform(variables, http, time);
    return new PodIdentities(
        new PodIdentity(settings.aws(), new AwsRole(platform), time),
        new PodIdentity(
            settings.azure(), new AzureWorkload(platform, settings.azureScope()), time));
  }
}
