#if RealNodes
  import NIOCore

  /// Sends an empty frame each second, and closes the connection when nothing arrives for too long. TCP's own probes cannot find a
  /// connection that hangs in a proxy, because the proxy answers them.
  ///
  /// It watches bytes instead of frames, so a large frame on a slow link is not mistaken for silence.
  final class KeepAlive: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private static let interval: Duration = .seconds(1)

    private let limit: Duration
    private let onSilence: () -> Void
    /// Counted in intervals, so that a pause of this process does not add to it.
    private var silence: Duration = .zero
    private var timer: RepeatedTask?

    private init(limit: Duration, onSilence: @escaping () -> Void) {
      self.limit = limit
      self.onSilence = onSilence
    }

    /// Starts to watch a connection whose handshake is complete.
    static func start(on channel: any Channel, with peer: Handshake, shared: PeerContext) throws {
      let limit: Duration = shared.limits.acknowledgement
      let handler = KeepAlive(limit: limit) {
        shared.logger.warning(
          "connection lost: nothing has arrived for \(limit.wholeMilliseconds) ms", metadata: ["raft.peer": "\(peer.from)"])
      }
      try channel.pipeline.syncOperations.addHandler(handler, position: .first)
    }

    func handlerAdded(context: ChannelHandlerContext) {
      let tick = NIOLoopBound({ self.tick(context) }, eventLoop: context.eventLoop)
      let delay = TimeAmount(Self.interval)
      timer = context.eventLoop.scheduleRepeatedTask(initialDelay: delay, delay: delay) { _ in tick.value() }
    }

    func handlerRemoved(context: ChannelHandlerContext) {
      timer?.cancel()
      timer = nil
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      silence = .zero
      context.fireChannelRead(data)
    }

    private func tick(_ context: ChannelHandlerContext) {
      silence += Self.interval
      if silence <= limit { return context.channel.sendFrame([]) }
      onSilence()
      // This closes the socket below TLS, which would wait for the peer's answer.
      context.close(promise: nil)
    }
  }
#endif
