package io.skep.domain.view;

import static io.skep.domain.view.field.Use.DETAIL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.TypedField;
import java.util.Base64;

/// The fields that all kinds of deployed files have, which [DeployedFileFields] shows.
///
/// @param time of the deployment that made this version
/// @param author the user who deployed it
/// @param bytes the file in Base64, if it is not the item's text in UTF-8
public record DeploymentFields(
    TypedField<Long> time, TypedField<String> author, TypedField<String> bytes) {

  /// The file as it was deployed.
  ///
  /// @param whole a hit with its details
  /// @param text the field that has the file as text
  public byte[] content(Hit whole, TypedField<String> text) {
    String encoded = bytes.of(whole);
    return encoded != null
        ? Base64.getDecoder().decode(encoded)
        : requireNonNullElse(text.of(whole), "").getBytes(UTF_8);
  }

  static DeploymentFields addTo(FieldList fields) {
    return new DeploymentFields(
        fields.date("deploymentTime"), fields.text("deployedBy"), fields.text("bytes", DETAIL));
  }
}
