#if RealNodes
  import NIOCore
  import NIOHTTP1

  /// Keeps web pages away from a loopback port. `Host` reveals DNS rebinding, and `Origin` reveals a cross-site request.
  struct OriginPolicy: Sendable {
    private let allowedHosts: Set<String>

    init(allowedHosts: [String]) { self.allowedHosts = Set((allowedHosts + ["localhost"]).map { $0.lowercased() }) }

    /// Why a request is forbidden, or nil. Browsers always send `Host`, so a request without one is allowed.
    func objection(to headers: HTTPHeaders) -> String? {
      let hosts: [String] = headers["host"].map { $0.lowercased() }
      if !hosts.allSatisfy(isAllowed) { return "without TLS, the Host header must name this machine" }
      let ownOrigins: [String] = hosts.flatMap { ["http://\($0)", "https://\($0)"] }
      if !headers["origin"].allSatisfy({ ownOrigins.contains($0.lowercased()) }) { return "cross-origin requests are not allowed" }
      return nil
    }

    /// Any port is allowed, since a tunnel changes it.
    private func isAllowed(_ authority: String) -> Bool {
      guard let host: String = ((try? NetworkAddress(authority)) ?? (try? NetworkAddress("\(authority):80")))?.host else { return false }
      return allowedHosts.contains(host) || (try? SocketAddress(ipAddress: host, port: 0))?.isLoopback == true
    }
  }
#endif
