package io.skep.adapter.rest.http;

/// A handler that reads multipart uploads of any size as a stream. It may be called before the body
/// has come, and reads that from [Request#content] on a thread that may wait.
@FunctionalInterface
public interface UploadHandler extends Handler {}
