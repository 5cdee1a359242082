/// `skep dev`: a temporary broker that checks, deploys and tests a folder whenever a file changes.
@NullMarked
package io.skep.devtools.dev;

import org.jspecify.annotations.NullMarked;
