/// Uploads, downloads and links documents.
@NullMarked
package io.skep.gateway.document;

import org.jspecify.annotations.NullMarked;
