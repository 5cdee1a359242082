/// The MCP client connector: lists and calls the tools of a remote MCP server, for an AI agent or
/// as a task of its own. It never starts a local server.
@NullMarked
package io.skep.adapter.connector.mcp;

import org.jspecify.annotations.NullMarked;
