#if RealNodes
  import NIOCore
  import NIOPosix
  import RaftStorage

  /// A host and a port, written `host:port`, or `[host]:port` for IPv6.
  public struct NetworkAddress: Hashable, Sendable, CustomStringConvertible {
    /// A host name or an IP address.
    public let host: String
    /// The port.
    public let port: Int

    /// Parses an address.
    ///
    /// - Throws: ``ServerError/invalidAddress(_:)``.
    public init(_ text: String) throws(ServerError) {
      // Addresses are embedded in handshakes and in `ClusterInfo`, which use spaces and commas as delimiters.
      guard text.utf8.allSatisfy({ (0x21...0x7E).contains($0) && $0 != UInt8(ascii: ",") }),
        let colon: String.Index = text.lastIndex(of: ":"), let port = UInt16(text[text.index(after: colon)...])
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

    /// The address in the form that ``init(_:)`` reads.
    public var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }

    /// Spells an address as ``description`` does. Returns other text unchanged.
    static func normalize(_ text: String) -> String { (try? NetworkAddress(text))?.description ?? text }

    /// Listens at the address for a moment. A program can use this to find a wrong address before it opens its storage.
    ///
    /// - Throws: ``ServerError/unprotectedAddress(_:)``; `SystemError` if the address cannot be bound; the resolver's error.
    public func checkListening(security: (any ConnectionSecurity)?) async throws {
      let resolved: SocketAddress = try resolve()
      if security == nil && !resolved.isLoopback { throw ServerError.unprotectedAddress(description) }
      do {
        try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton).serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
          .serverChannelOption(.autoRead, value: false).bind(to: resolved).get().close()
      } catch let error as IOError { throw SystemError("listen at", description, number: error.errnoCode) }
    }

    /// Whether the host stands for every interface, so that no other machine can call it.
    var isWildcard: Bool { host == "0.0.0.0" || host == "::" }

    /// Throws unless the host is a loopback address. This resolves the host name, so it may block.
    func requireLoopback() throws {
      guard try resolve().isLoopback else { throw ServerError.unprotectedAddress(description) }
    }

    private func resolve() throws -> SocketAddress {
      guard let first: SocketAddress = try HostLookup.resolve(self).first else { throw ServerError.invalidAddress(description) }
      return first
    }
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
