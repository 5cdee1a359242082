/// The GraphQL connector.
@NullMarked
package io.skep.adapter.connector.graphql;

import org.jspecify.annotations.NullMarked;
