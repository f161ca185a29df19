#if RealNodes
  import NIOCore

  /// A host and a port, written `host:port`, or `[host]:port` for IPv6.
  struct NetworkAddress: Hashable, Sendable, CustomStringConvertible {
    var host: String
    var port: Int

    init(_ text: String) throws(ServerError) {
      // Addresses are embedded in handshakes and in `ClusterInfo`, which use spaces and commas as delimiters.
      guard text.utf8.allSatisfy({ (0x21...0x7E).contains($0) && $0 != UInt8(ascii: ",") }),
        let colon: String.Index = text.lastIndex(of: ":"), let port: UInt16 = UInt16(text[text.index(after: colon)...])
      else { throw .invalidAddress(text) }
      var host: Substring = text[..<colon]
      if host.hasPrefix("[") && host.hasSuffix("]") {
        host = host.dropFirst().dropLast()
      } else if host.contains(":") {
        throw .invalidAddress(text)
      }
      if host.isEmpty { throw .invalidAddress(text) }
      self.host = String(host)
      self.port = Int(port)
    }

    var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }

    /// Whether the host is a loopback address. This resolves the host name, so it may block.
    var isLoopback: Bool { (try? SocketAddress.makeAddressResolvingHost(host, port: port))?.isLoopback ?? false }
  }

  extension SocketAddress {
    var isLoopback: Bool {
      switch self {
      case .v4: ipAddress?.hasPrefix("127.") ?? false
      case .v6: ipAddress == "::1"
      case .unixDomainSocket: true
      }
    }
  }
#endif
