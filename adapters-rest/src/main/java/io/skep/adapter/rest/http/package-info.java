/// HTTP/1.1: connections, the table of routes, bodies, and problems as clients are told of them.
package io.skep.adapter.rest.http;
