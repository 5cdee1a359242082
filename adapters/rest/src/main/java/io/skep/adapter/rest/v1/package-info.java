/// The `/v1` APIs of Operate and Tasklist, as their documentation and their clients describe them.
@NullMarked
package io.skep.adapter.rest.v1;

import org.jspecify.annotations.NullMarked;
