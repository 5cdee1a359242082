package io.skep.adapter.connector.agent;

/// A piece of a user message, as it is sent.
sealed interface Part {
  /// A text that is not blank.
  record Text(String text) implements Part {}

  /// An image or a PDF file.
  record File(String name, String mediaType, String base64) implements Part {
    boolean isImage() {
      return mediaType.startsWith("image/");
    }

    String dataUrl() {
      return "data:" + mediaType + ";base64," + base64;
    }
  }
}
