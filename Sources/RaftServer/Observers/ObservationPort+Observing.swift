#if RealNodes
  import NIOCore
  import NIOPosix
  import RaftRecording

  extension ObservationPort {
    /// Observes a node through its port, until the node hangs up or the task is cancelled.
    ///
    /// What comes is a recording in the format of the files, so that a file with all of it can be opened by `fastraft open`.
    ///
    /// - Parameters:
    ///   - address: where the node's port is.
    ///   - security: what protects the connection; the node's port has to have the same authority.
    ///   - take: takes the next bytes. The node's port waits for it, within limits.
    /// - Throws: what the system says where there is no connection; ``ServerError`` for the address; what `take` throws.
    public static func observe(
      _ address: String, security: (any ConnectionSecurity)? = nil, _ take: ([UInt8]) async throws -> Void
    ) async throws {
      let target = try NetworkAddress(address)
      let connection = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton).connectTimeout(.seconds(5))
        .connect(host: target.host, port: target.port) { channel in
          channel.eventLoop.makeCompletedFuture {
            try security?.protect(channel, isServer: false)
            return try PendingConnection<ByteBuffer, ByteBuffer>(channel)
          }
        }
      try await connection.take().executeThenClose { parts, greeting in
        try await greeting.write(ByteBuffer(bytes: ObserverGreeting.line))
        for try await part in parts { try await take(Array(part.readableBytesView)) }
      }
    }
  }
#endif
