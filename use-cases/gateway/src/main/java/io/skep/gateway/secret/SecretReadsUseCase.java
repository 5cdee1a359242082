package io.skep.gateway.secret;

import static java.util.Objects.requireNonNull;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.process.job.secret.SecretReferences;
import io.skep.gateway.secret.SecretLookups.Absent;
import io.skep.gateway.secret.SecretLookups.Found;
import io.skep.gateway.secret.SecretLookups.Name;
import io.skep.gateway.secret.SecretLookups.Value;
import io.skep.port.in.secret.SecretReads;
import io.skep.port.in.secret.SecretSettings;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Implements [SecretReads]: lists and reveals secrets to clients that have the permission.
final class SecretReadsUseCase implements SecretReads {
  private static final Permit READ = new Permit(ResourceType.SECRET, PermissionType.READ);
  private static final Permit REVEAL = new Permit(ResourceType.SECRET, PermissionType.REVEAL);

  private final SecretLookups lookups;
  private final SecretSettings settings;

  @Inject
  SecretReadsUseCase(SecretLookups lookups, SecretSettings settings) {
    this.lookups = lookups;
    this.settings = settings;
  }

  @Override
  public CompletionStage<List<String>> list(Grants grants, String tenantId) {
    return lookups
        .names(tenantId)
        .thenApply(
            names ->
                names.stream()
                    .filter(SecretReferences::isPlainName)
                    .map(SecretReferences.PREFIX::concat)
                    .filter(grants.reach(READ)::has)
                    .toList());
  }

  @Override
  public CompletionStage<List<Resolution>> resolve(
      Grants grants, boolean isAnonymous, String tenantId, List<String> references) {
    var refused = new HashMap<String, Unresolved>();
    var names = new LinkedHashSet<Name>();
    for (String reference : references) {
      Unresolved refusal = refusalOf(reference, grants, isAnonymous);
      if (refusal == null) names.add(nameOf(tenantId, reference));
      else refused.put(reference, refusal);
    }
    return lookups
        .find(names)
        .thenApply(
            found -> {
              var results = new ArrayList<Resolution>();
              for (String each : new LinkedHashSet<>(references)) {
                Unresolved refusal = refused.get(each);
                results.add(
                    refusal != null
                        ? refusal
                        : result(each, requireNonNull(found.get(nameOf(tenantId, each)))));
              }
              return results;
            });
  }

  /// Checked before the store is read, so that a refusal does not reveal whether the secret exists.
  private @Nullable Unresolved refusalOf(String reference, Grants grants, boolean isAnonymous) {
    if (!reference.startsWith(SecretReferences.PREFIX)
        || !SecretReferences.isPlainName(nameOf("", reference).name()))
      return new Unresolved(
          reference,
          Code.INVALID_REFERENCE,
          "Expected camunda.secrets. and a name of up to %d letters, digits, '_' and '-', but it is something else"
              .formatted(SecretReferences.MAX_NAME));
    if (isAnonymous && !settings.revealsToAnonymous())
      return new Unresolved(
          reference,
          Code.ACCESS_DENIED,
          "Expected an authenticated caller, but authentication is disabled for this API. Enable it, or set %s to true"
              .formatted(SecretSettings.ANONYMOUS_KEY));
    if (grants.reach(REVEAL).has(reference)) return null;
    return new Unresolved(
        reference,
        Code.ACCESS_DENIED,
        "Expected the permission %s for this reference, but the caller lacks it".formatted(REVEAL));
  }

  private static Name nameOf(String tenantId, String reference) {
    return new Name(tenantId, reference.substring(SecretReferences.PREFIX.length()));
  }

  private static Resolution result(String reference, Found found) {
    return switch (found) {
      case Value value -> new Resolved(reference, value.text);
      case Absent(String problem, boolean isFailure) ->
          new Unresolved(reference, isFailure ? Code.UNREADABLE : Code.NOT_FOUND, problem);
    };
  }
}
