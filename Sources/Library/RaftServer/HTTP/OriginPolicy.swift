#if RealNodes
  import NIOCore
  import NIOHTTP1

  /// Rejects requests that web pages send to a loopback port. It checks the `Host` header to detect DNS rebinding, and the `Origin` header
  /// to detect cross-site requests.
  struct OriginPolicy: Sendable {
    private let allowedHosts: Set<String>
    /// Caches the last accepted `Host` header, because a client repeats it in every request and parsing it is slow.
    private var lastAllowedHosts: [String] = []

    init(allowedHosts: [String]) { self.allowedHosts = Set((allowedHosts + ["localhost"]).map { $0.lowercased() }) }

    /// Returns the reason to reject a request, or nil if it is allowed. A missing `Host` header is accepted, because this policy guards
    /// against browsers, which always send that header.
    mutating func objection(to headers: HTTPHeaders) -> String? {
      let hosts: [String] = headers["host"]
      guard hosts == lastAllowedHosts || hosts.allSatisfy({ isAllowed($0.lowercased()) }) else {
        return "without TLS, the Host header must name this machine"
      }
      lastAllowedHosts = hosts
      for origin in headers["origin"] {
        let ownOrigins: [String] = hosts.map { $0.lowercased() }.flatMap { ["http://\($0)", "https://\($0)"] }
        if !ownOrigins.contains(origin.lowercased()) { return "cross-origin requests are not allowed" }
      }
      return nil
    }

    /// Checks only the host name. The port is ignored, because it differs when the client connects through a tunnel.
    private func isAllowed(_ authority: String) -> Bool {
      guard let host: String = ((try? NetworkAddress(authority)) ?? (try? NetworkAddress("\(authority):80")))?.host else { return false }
      return allowedHosts.contains(host) || (try? SocketAddress(ipAddress: host, port: 0))?.isLoopback == true
    }
  }
#endif
