#pragma once

// The rules for requests, probes and failures that logs and spans share.

#include <string_view>

namespace napkin {

/// A client that has left counts as a failure: 499 in nginx, 460 at AWS, and else no status, which
/// is 0 here. 444 is nginx closing a connection without a reply.
[[nodiscard]] bool is_failed_status(int status);

/// For the number or the name of a result of gRPC.
[[nodiscard]] bool is_failed_grpc_status(std::string_view status);

/// A WebSocket or a tunnel is recorded when it closes, and is no request.
[[nodiscard]] bool opens_connection(std::string_view method, int status);

/// True if the text begins with the user agent of a health check or a scrape.
[[nodiscard]] bool is_agent_of_probe(std::string_view agent);

}  // namespace napkin
