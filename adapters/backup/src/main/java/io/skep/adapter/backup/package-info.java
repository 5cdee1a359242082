/// Backups as files in a directory or in S3.
@NullMarked
package io.skep.adapter.backup;

import org.jspecify.annotations.NullMarked;
