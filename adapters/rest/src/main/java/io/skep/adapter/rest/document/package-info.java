/// Routes for documents, the files that processes refer to.
@NullMarked
package io.skep.adapter.rest.document;

import org.jspecify.annotations.NullMarked;
