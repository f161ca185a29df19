#if RealNodes
  import Dispatch
  import NIOCore
  import NIOPosix
  import Synchronization

  #if canImport(Darwin)
    import Darwin
  #elseif canImport(Musl)
    import Musl
  #else
    import Glibc
  #endif

  /// Resolves one address on a queue of its own. NIO's resolver has one queue for each event loop, where a slow look-up would use up the
  /// other peers' time to connect.
  final class HostLookup: Resolver, Sendable {
    private let address: NetworkAddress
    private let results: EventLoopFuture<[SocketAddress]>
    private let problem: Mutex<String?>

    /// Why there is no result so far, or nil if there is one.
    var failure: String? { problem.withLock { $0 } }

    init(_ address: NetworkAddress, on eventLoop: any EventLoop) {
      let promise: EventLoopPromise<[SocketAddress]> = eventLoop.makePromise()
      self.address = address
      results = promise.futureResult
      problem = Mutex("the look-up of \(address.host) takes too long")
      DispatchQueue(label: "lookup").async { promise.succeed(self.resolve()) }
    }

    func initiateAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> { results(in: .inet) }

    func initiateAAAAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> { results(in: .inet6) }

    /// `getaddrinfo` cannot be interrupted.
    func cancelQueries() {}

    private func results(in family: NIOBSDSocket.ProtocolFamily) -> EventLoopFuture<[SocketAddress]> {
      results.map { all in all.filter { $0.protocol == family } }
    }

    private func resolve() -> [SocketAddress] {
      var hints = addrinfo()
      #if canImport(Glibc)
        hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
      #else
        hints.ai_socktype = SOCK_STREAM
      #endif
      var list: UnsafeMutablePointer<addrinfo>?
      let status: Int32 = getaddrinfo(address.host, "\(address.port)", &hints, &list)
      guard status == 0, let list else {
        let reason = String(cString: gai_strerror(status))
        problem.withLock { $0 = "the look-up of \(address.host) failed (\(reason))" }
        return []
      }
      defer { freeaddrinfo(list) }
      problem.withLock { $0 = nil }
      return sequence(first: list) { $0.pointee.ai_next }.compactMap { socketAddress($0.pointee) }
    }

    private func socketAddress(_ info: addrinfo) -> SocketAddress? {
      guard let bytes = UnsafeRawPointer(info.ai_addr) else { return nil }
      switch info.ai_family {
      case AF_INET: return SocketAddress(bytes.load(as: sockaddr_in.self), host: address.host)
      case AF_INET6: return SocketAddress(bytes.load(as: sockaddr_in6.self), host: address.host)
      default: return nil
      }
    }
  }
#endif
