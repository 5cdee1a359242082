/// The server of the Model Context Protocol. Its tools call routes of the REST API.
@NullMarked
package io.skep.adapter.rest.mcp;

import org.jspecify.annotations.NullMarked;
