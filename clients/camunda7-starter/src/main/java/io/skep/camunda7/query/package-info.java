/// What the queries of the history, repository, identity and external task services share.
@NullMarked
package io.skep.camunda7.query;

import org.jspecify.annotations.NullMarked;
