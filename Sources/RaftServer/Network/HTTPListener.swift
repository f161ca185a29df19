#if RealNodes
  import NIOCore
  import NIOHTTP1
  import NIOPosix
  import ServiceLifecycle

  /// A door for clients, such as `curl`: one answer for each request. For more than that there are web frameworks.
  ///
  /// ```swift
  /// let door = HTTPListener(address: "127.0.0.1:8001") { request in .init(status: 200, text: "you asked for \(request.path)") }
  /// try await door.run()
  /// ```
  public struct HTTPListener: Service {
    /// What a client wants.
    public struct Request: Sendable {
      /// `GET`, `PUT` and so on.
      public var method: String
      /// The path as it was sent, with what stands behind a question mark.
      public var path: String
      /// The bytes that came with it.
      public var body: [UInt8]
      /// Its header `Authorization`, if it has one.
      public var authorization: String?
    }

    /// What it gets.
    public struct Response: Sendable {
      /// The status, such as 200 or 404.
      public var status: Int
      /// The bytes that go with it.
      public var body: [UInt8]

      /// An answer in bytes.
      public init(status: Int, body: [UInt8]) { (self.status, self.body) = (status, body) }

      /// An answer in one line of text.
      public init(status: Int = 200, text: String) { self.init(status: status, body: Array("\(text)\n".utf8)) }
    }

    private typealias Connection = PendingConnection<HTTPServerRequestPart, HTTPServerResponsePart>

    private static let bodyByteCountMax = 16 << 20

    private let address: String
    private let security: (any ConnectionSecurity)?
    private let respond: @Sendable (Request) async -> Response

    /// - Parameters:
    ///   - address: where it listens. Without protection that is a place that only this machine reaches.
    ///   - security: what protects the connections: clients then need a certificate, as the nodes do.
    ///   - respond: answers a request. Several clients may ask at once.
    public init(address: String, security: (any ConnectionSecurity)? = nil, respond: @escaping @Sendable (Request) async -> Response) {
      self.address = address
      self.security = security
      self.respond = respond
    }

    /// Listens until the task is cancelled or its service group shuts down.
    ///
    /// - Throws: ``ServerError`` for the address; what the system says when it cannot listen there.
    public func run() async throws {
      let target = try NetworkAddress(address)
      if security == nil && !target.isLoopback { throw ServerError.unprotectedAddress(address) }
      let listener = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
        .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
        .bind(host: target.host, port: target.port) { channel in
          channel.eventLoop.makeCompletedFuture {
            try security?.protect(channel, isServer: true)
            try channel.pipeline.syncOperations.configureHTTPServerPipeline(withErrorHandling: true)
            return try Connection(channel)
          }
        }
      await cancelWhenGracefulShutdown {
        try? await withThrowingDiscardingTaskGroup { group in
          try await listener.executeThenClose { connections in
            for try await connection in connections { group.addTask { try? await serve(connection) } }
          }
        }
      }
    }

    private func serve(_ connection: Connection) async throws {
      try await connection.take().executeThenClose { parts, answers in
        var request = Request(method: "", path: "", body: [])
        for try await part in parts {
          switch part {
          case .head(let head):
            request = Request(
              method: head.method.rawValue, path: head.uri, body: [], authorization: head.headers.first(name: "authorization"))
          case .body(let bytes):
            request.body.append(contentsOf: bytes.readableBytesView)
            if request.body.count > Self.bodyByteCountMax { return }
          case .end:
            let response = await respond(request)
            let headers: HTTPHeaders = ["content-length": "\(response.body.count)"]
            try await answers.write(.head(.init(version: .http1_1, status: .init(statusCode: response.status), headers: headers)))
            try await answers.write(.body(.byteBuffer(ByteBuffer(bytes: response.body))))
            try await answers.write(.end(nil))
          }
        }
      }
    }
  }
#endif
