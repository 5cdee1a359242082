/// Commits commands and job results together with the application's data.
@NullMarked
package io.skep.spring.transaction;

import org.jspecify.annotations.NullMarked;
