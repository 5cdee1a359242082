package io.skep.adapter.rest.http;

/// A handler of forms of any size. It may be called before the body has come, and reads that from
/// [Request#content] on a thread that may wait.
@FunctionalInterface
public interface UploadHandler extends Handler {}
