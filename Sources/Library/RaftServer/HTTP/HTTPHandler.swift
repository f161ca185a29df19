#if RealNodes
  import NIOCore
  import NIOHTTP1

  /// Serves the requests of one connection. NIO's pipelining handler passes them on one at a time.
  final class HTTPHandler: ChannelInboundHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundOut = HTTPServerResponsePart

    private enum State {
      case idle
      case reading(HTTPRequestHead)
      case responding(to: HTTPRequestHead, Task<Void, Never>)
      case streaming
      /// The response is in the channel's buffer. The next request waits until the client has read it.
      case flushing(keepsAlive: Bool)
      /// The request was rejected. Its body is still read, since closing with unread data would reset the connection and lose the response.
      case draining
      case closing
    }

    /// How long a request may run after its client has closed its side, before the client is tested.
    private static let halfClosedPatience: TimeAmount = .milliseconds(100)

    private let options: HTTPListener.Options
    private var origins: OriginPolicy
    private let connections: HTTPConnections
    private let respond: @Sendable (HTTPListener.Request) async -> HTTPListener.Response
    private var context: ChannelHandlerContext?
    private var state: State = .idle
    private var body: [UInt8] = []
    private var isInputClosed: Bool = false
    private var isClient: Bool?
    private var lastWrite: EventLoopFuture<Void>?
    private var timer: IdleTimer?
    private var executor: EventLoopTaskExecutor?
    private var date = HTTPDate()

    init(
      options: HTTPListener.Options, origins: OriginPolicy, connections: HTTPConnections,
      respond: @escaping @Sendable (HTTPListener.Request) async -> HTTPListener.Response
    ) {
      (self.options, self.origins, self.connections, self.respond) = (options, origins, connections, respond)
    }

    func handlerAdded(context: ChannelHandlerContext) {
      self.context = context
      timer = IdleTimer(closing: context.channel)
      if options.respondsOnEventLoop { executor = EventLoopTaskExecutor(context.eventLoop) }
      timer?.close(after: options.handshakeTimeout)
    }

    func handlerRemoved(context: ChannelHandlerContext) {
      if case .responding(_, let task) = state { task.cancel() }
      (self.context, state) = (nil, .closing)
      timer?.cancel()
      timer = nil
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      switch (unwrapInboundIn(data), state) {
      case (.head(let head), .idle): begin(Self.trimmingValues(of: head), context)
      case (.body(let bytes), .reading(let head)):
        if body.count + bytes.readableBytes > options.bodyByteCountMax { return reject(head, with: tooLarge) }
        bytes.withUnsafeReadableBytes { body.append(contentsOf: $0) }
        connections.mark(context.channel, isBusy: false)
        timer?.close(after: options.idleTimeout)
      case (.end, .reading(let head)): handle(head, context)
      case (.end, .draining): closeAfterWrites()
      default: break
      }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
      guard case ChannelEvent.inputClosed = event else { return context.fireUserInboundEventTriggered(event) }
      isInputClosed = true
      switch state {
      case .responding: context.eventLoop.assumeIsolated().scheduleTask(in: Self.halfClosedPatience) { self.testClient() }
      case .streaming, .flushing, .closing: break
      case .idle, .reading, .draining: closeAfterWrites()
      }
    }

    /// A client that has left looks like one that has only finished sending, until something is written to it. It then resets the
    /// connection, which cancels its request. Writes are left to finish.
    private func testClient() {
      guard case .responding(let head, _) = state, head.method == .GET || head.method == .HEAD, head.version == .http1_1 else { return }
      context?.writeAndFlush(wrapOutboundOut(.head(HTTPResponseHead(version: .http1_1, status: .continue))), promise: nil)
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
      if case .flushing(let keepsAlive) = state, context.channel.isWritable { endResponse(keepsAlive: keepsAlive && !isInputClosed) }
      context.fireChannelWritabilityChanged()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
      guard error is HTTPParserError else { return context.close(promise: nil) }
      switch state {
      case .idle, .reading:
        state = .closing
        sendRejection(.init(status: 400, text: "malformed HTTP request"), isHead: false)
        closeAfterWrites()
      case .draining: closeAfterWrites()
      case .responding, .streaming, .flushing, .closing: break
      }
    }

    private var tooLarge: HTTPListener.Response { .init(status: 413, text: "the body may have at most \(options.bodyByteCountMax) bytes") }

    /// Removes the whitespace after header values, which is not part of them (RFC 9110, section 5.5) but which the parser keeps.
    private static func trimmingValues(of head: HTTPRequestHead) -> HTTPRequestHead {
      func isBlank(_ byte: UInt8?) -> Bool { byte == UInt8(ascii: " ") || byte == UInt8(ascii: "\t") }
      guard head.headers.contains(where: { isBlank($0.value.utf8.last) }) else { return head }
      var trimmed: HTTPRequestHead = head
      trimmed.headers = HTTPHeaders(
        head.headers.map { name, value in
          (name, String(decoding: value.utf8.dropLast(value.utf8.reversed().prefix(while: isBlank).count), as: UTF8.self))
        })
      return trimmed
    }

    private func begin(_ head: HTTPRequestHead, _ context: ChannelHandlerContext) {
      if let security: any ConnectionSecurity = options.security {
        guard isPermitted(head, by: security, on: context.channel) else {
          let role: ConnectionRole = isForObservers(head) ? .monitor : .client
          return reject(head, with: .init(status: 403, text: "this \(security.refusal(of: role))"))
        }
      } else if let objection: String = origins.objection(to: head.headers) {
        return reject(head, with: .init(status: 403, text: objection))
      }
      if let length: UInt64 = head.headers.first(name: "content-length").flatMap({ UInt64($0) }) {
        if length > options.bodyByteCountMax { return reject(head, with: tooLarge) }
        // Limit the reserved capacity, because a client may announce a body that it never sends.
        body.reserveCapacity(Int(min(length, 128 << 10)))
      }
      if let expectation: String = head.headers.first(name: "expect"), head.version == .http1_1 {
        if expectation.lowercased() != "100-continue" { return reject(head, with: .init(status: 417, text: "expected 100-continue")) }
        context.writeAndFlush(wrapOutboundOut(.head(HTTPResponseHead(version: .http1_1, status: .continue))), promise: nil)
      }
      state = .reading(head)
      timer?.close(after: options.idleTimeout)
    }

    private func isPermitted(_ head: HTTPRequestHead, by security: any ConnectionSecurity, on channel: any Channel) -> Bool {
      isClient = isClient ?? security.permits(.client, on: channel)
      if isClient == true { return true }
      return isForObservers(head) && [ConnectionRole.monitor, .observer].contains { security.permits($0, on: channel) }
    }

    private func isForObservers(_ head: HTTPRequestHead) -> Bool {
      let path: [UInt8] = Array(Self.path(in: head.uri).utf8.prefix { $0 != UInt8(ascii: "?") })
      let isRead: Bool = head.method == .GET || head.method == .HEAD
      let isObserverPath: Bool = options.observerPaths.contains { $0.utf8.elementsEqual(path) }
      return isRead && isObserverPath
    }

    private func reject(_ head: HTTPRequestHead, with response: HTTPListener.Response) {
      (state, body) = (.draining, [])
      timer?.close(after: options.handshakeTimeout)
      sendRejection(response, isHead: head.method == .HEAD)
    }

    private func handle(_ head: HTTPRequestHead, _ context: ChannelHandlerContext) {
      timer?.pause()
      connections.mark(context.channel, isBusy: true)
      let request = HTTPListener.Request(
        method: head.method.rawValue, path: Self.path(in: head.uri), body: body, authorization: head.headers.first(name: "authorization"),
        headers: Dictionary(head.headers.map { ($0.name.lowercased(), $0.value) }) { "\($0), \($1)" })
      body = []
      let bound: NIOLoopBound<HTTPHandler> = NIOLoopBound(self, eventLoop: context.eventLoop)
      let eventLoop: any EventLoop = context.eventLoop
      state = .responding(
        to: head,
        Task(executorPreference: executor) { [respond] in
          let response: HTTPListener.Response = await respond(request)
          if eventLoop.inEventLoop { return bound.value.finish(head, with: response) }
          eventLoop.execute { bound.value.finish(head, with: response) }
        })
    }

    /// Extracts the path if the request target is an absolute URL, as in requests to a proxy.
    private static func path(in target: String) -> String {
      guard target.utf8.starts(with: "http://".utf8) || target.utf8.starts(with: "https://".utf8) else { return target }
      let parts: [String.UTF8View.SubSequence] = target.utf8.split(
        separator: UInt8(ascii: "/"), maxSplits: 3, omittingEmptySubsequences: false)
      return "/" + (parts.count == 4 ? String(decoding: parts[3], as: UTF8.self) : "")
    }

    private func finish(_ head: HTTPRequestHead, with response: HTTPListener.Response) {
      guard let context else { return }
      var response: HTTPListener.Response = response
      if response.stream == nil && response.body.count > HTTPListener.Response.bufferedByteCountMax {
        response.stream = (response.body.count, ByteSource(response.body))
      }
      let isStreamed: Bool = response.stream != nil && head.method != .HEAD
      let permit: StreamPermit? = isStreamed ? StreamPermit.take() : nil
      if isStreamed && permit == nil {
        let reason: String = "\(StreamPermit.countMax) large responses are already being sent; try again later"
        return finish(head, with: HTTPListener.Response(status: 503, text: reason).with("retry-after", "5"))
      }
      let keepsAlive: Bool = head.isKeepAlive && !isInputClosed && !connections.isClosing
      let connection: String? = keepsAlive ? (head.version == .http1_0 ? "keep-alive" : nil) : "close"
      let hasBody: Bool = sendHead(of: response, isHead: head.method == .HEAD, connection: connection)
      timer?.close(after: options.idleTimeout)
      guard hasBody, let source: ByteSource = response.stream?.source else {
        if context.channel.isWritable { return endResponse(keepsAlive: keepsAlive) }
        state = .flushing(keepsAlive: keepsAlive)
        connections.mark(context.channel, isBusy: false)
        return context.flush()
      }
      state = .streaming
      let (eventLoop, channel): (any EventLoop, any Channel) = (context.eventLoop, context.channel)
      let bound: NIOLoopBound<HTTPHandler> = NIOLoopBound(self, eventLoop: eventLoop)
      Worker("http").start {
        defer { withExtendedLifetime(permit) {} }
        do {
          try source.forEachChunk { chunk in
            let buffer = ByteBuffer(bytes: chunk)
            try eventLoop.flatSubmit { bound.value.sendChunk(buffer, on: eventLoop) }.wait()
          }
          eventLoop.execute { bound.value.endResponse(keepsAlive: keepsAlive && !bound.value.isInputClosed) }
        } catch { channel.close(promise: nil) }
      }
    }

    private func sendChunk(_ buffer: ByteBuffer, on eventLoop: any EventLoop) -> EventLoopFuture<Void> {
      guard let context else { return eventLoop.makeFailedFuture(ChannelError.ioOnClosedChannel) }
      timer?.close(after: options.idleTimeout)
      return context.writeAndFlush(wrapOutboundOut(.body(.byteBuffer(buffer))))
    }

    private func endResponse(keepsAlive: Bool) {
      guard let context else { return }
      // Update the state first, because writing the response may deliver the next pipelined request.
      state = keepsAlive ? .idle : .closing
      connections.mark(context.channel, isBusy: false)
      let bound: NIOLoopBound<HTTPHandler> = NIOLoopBound(self, eventLoop: context.eventLoop)
      sendEnd()?.whenComplete { _ in
        let handler: HTTPHandler = bound.value
        if !keepsAlive {
          handler.context?.close(promise: nil)
        } else if case .idle = handler.state {
          handler.timer?.close(after: handler.options.idleTimeout)
        }
      }
    }

    private func sendRejection(_ rejection: HTTPListener.Response, isHead: Bool) {
      var response: HTTPListener.Response = rejection
      for (name, value) in options.rejectionHeaders { response = response.with(name, value) }
      _ = sendHead(of: response, isHead: isHead, connection: "close")
      _ = sendEnd()
    }

    /// Writes the status line and headers, and the body unless it is streamed. Returns whether the response has a body.
    private func sendHead(of response: HTTPListener.Response, isHead: Bool, connection: String?) -> Bool {
      guard let context else { return false }
      let status = HTTPResponseStatus(statusCode: response.status)
      var headers = HTTPHeaders(response.headers.sorted { $0.key < $1.key }.map { ($0.key, $0.value) })
      if status.mayHaveResponseBody {
        headers.replaceOrAdd(name: "content-length", value: "\(response.stream?.byteCount ?? response.body.count)")
      }
      headers.replaceOrAdd(name: "x-content-type-options", value: "nosniff")
      if response.headers["date"] == nil { headers.add(name: "date", value: date.text()) }
      if let connection { headers.replaceOrAdd(name: "connection", value: connection) }
      context.write(wrapOutboundOut(.head(HTTPResponseHead(version: .http1_1, status: status, headers: headers))), promise: nil)
      if isHead || !status.mayHaveResponseBody { return false }
      if response.stream == nil { context.write(wrapOutboundOut(.body(.byteBuffer(ByteBuffer(bytes: response.body)))), promise: nil) }
      return true
    }

    private func sendEnd() -> EventLoopFuture<Void>? {
      guard let context else { return nil }
      // Writing the end may deliver pipelined input, which may close the connection after the last write. So store this write first.
      let written: EventLoopPromise<Void> = context.eventLoop.makePromise()
      lastWrite = written.futureResult
      context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: written)
      return written.futureResult
    }

    private func closeAfterWrites() {
      guard let channel: any Channel = context?.channel else { return }
      state = .closing
      (lastWrite ?? channel.eventLoop.makeSucceededVoidFuture()).whenComplete { _ in channel.close(promise: nil) }
    }
  }
#endif
