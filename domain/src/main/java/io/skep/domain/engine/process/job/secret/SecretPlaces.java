package io.skep.domain.engine.process.job.secret;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The places of the secret references in an element instance's inputs, and the number of failed
/// attempts to resolve them.
///
/// @param failedJobKey the last job for which the secret store failed; 0 if there was none
/// @param failures the number of such failures since the job was created or last had an incident
public record SecretPlaces(List<SecretPlace> places, long failedJobKey, int failures) {
  private static final RecordForm<SecretPlaces> FORM = RecordForm.of(SecretPlaces.class);

  /// The stored form; `null` if there are no places.
  public byte @Nullable [] toBytes() {
    return places.isEmpty() ? null : FORM.toBytes(this);
  }

  static SecretPlaces of(byte[] stored) {
    return FORM.read(new StateReader(stored));
  }
}
