/// Checksums of documents.
@NullMarked
package io.skep.crypto.digest;

import org.jspecify.annotations.NullMarked;
