package io.skep.adapter.connector.job;

/// A document of a job's input, read into memory.
///
/// @param fileName never empty; the user's text, so it may contain any character
/// @param contentType a valid header value, `application/octet-stream` if it is unknown
@SuppressWarnings("ArrayRecordComponent") // The content is large, and is not copied.
public record LoadedDocument(String fileName, String contentType, byte[] content) {}
