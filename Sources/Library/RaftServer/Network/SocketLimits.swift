#if RealNodes
  import NIOCore

  #if canImport(Darwin)
    import Darwin
  #elseif canImport(Musl)
    import Musl
  #else
    import Glibc
  #endif

  enum SocketLimits {
    /// Drop a connection after this long without a TCP acknowledgement. The default is about 15 minutes, with retransmissions so far apart
    /// that a healed network would go unnoticed for minutes.
    static let acknowledgementLimit: Duration = .seconds(5)
    #if os(Linux)
      /// TCP_USER_TIMEOUT, in milliseconds.
      static let timeoutOption = NIOBSDSocket.Option(rawValue: 18)
      private static let timeoutUnit: Duration = .milliseconds(1)
      /// TCP_KEEPIDLE.
      static let keepAliveIdleOption = NIOBSDSocket.Option(rawValue: 4)
    #else
      /// TCP_RXT_CONNDROPTIME, in seconds.
      static let timeoutOption = NIOBSDSocket.Option(rawValue: 0x80)
      private static let timeoutUnit: Duration = .seconds(1)
      /// TCP_KEEPALIVE.
      static let keepAliveIdleOption = NIOBSDSocket.Option(rawValue: 0x10)
    #endif
    static let keepAliveIntervalOption = NIOBSDSocket.Option(rawValue: TCP_KEEPINTVL)
    static let keepAliveSeconds: SocketOptionValue = 2

    /// The value of ``timeoutOption`` for a limit.
    static func timeout(_ limit: Duration) -> SocketOptionValue { SocketOptionValue(Int32(clamping: Int(limit / timeoutUnit))) }

    /// How many files this process may open.
    static var descriptorCountMax: Int {
      let limit: Int = sysconf(Int32(_SC_OPEN_MAX))
      return limit > 0 ? limit : 1024
    }
  }
#endif
