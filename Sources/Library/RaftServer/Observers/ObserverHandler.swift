#if RealNodes
  import NIOCore
  import RaftRecording

  /// Serves one observer, which sends a handshake line and then receives the node's recording.
  final class ObserverHandler: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let queue: ObserverQueue
    private let isRefused: Bool
    private var context: ChannelHandlerContext?
    private var timeout: Scheduled<Void>?
    /// The part of the handshake that has not arrived yet.
    private var expected = ObserverHandshake.line[...]
    private var stream: RecordingStream?
    /// Whether this handler has started sending the node's state to the observer.
    private var hasBegun = false

    init(queue: ObserverQueue, isRefused: Bool) { (self.queue, self.isRefused) = (queue, isRefused) }

    func handlerAdded(context: ChannelHandlerContext) {
      self.context = context
      let channel = context.channel
      timeout = context.eventLoop.scheduleTask(in: TimeAmount(ConnectionLimits().handshake)) { channel.close(promise: nil) }
    }

    func handlerRemoved(context: ChannelHandlerContext) {
      self.context = nil
      timeout?.cancel()
      stream?.end()
      queue.leave(self)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      let bytes = unwrapInboundIn(data).readableBytesView
      guard bytes.count <= expected.count, expected.starts(with: bytes) else {
        return refuse("expected an observer of the same version, such as fastraft attach", context)
      }
      expected = expected.dropFirst(bytes.count)
      guard expected.isEmpty else { return }
      timeout?.cancel()
      if let security: any ConnectionSecurity = queue.options.security, !security.permits(.observer, on: context.channel) {
        return refuse("this \(security.refusal(of: .observer))", context)
      }
      if isRefused { return refuse("\(queue.options.observersMax) observers are already connected", context) }
      queue.enqueue(self)
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) { send() }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
      queue.logger.debug("observer disconnected: \(error)")
      context.close(promise: nil)
    }

    /// Subscribes to the node's state and all later inputs.
    func begin() {
      guard let context else { return queue.leave(self) }
      let (eventLoop, bound) = (context.eventLoop, NIOLoopBound(self, eventLoop: context.eventLoop))
      let stream = RecordingStream(byteCountMax: queue.options.waitingByteCountMax) { eventLoop.execute { bound.value.send() } }
      self.stream = stream
      queue.recorder.add(stream)
    }

    /// Sends what is queued, if the channel is writable.
    private func send() {
      guard let context, let stream, context.channel.isWritable else { return }
      guard let bytes = stream.next() else {
        queue.logger.info("disconnecting an observer: it is too slow, or the recording has restarted")
        return context.close(promise: nil)
      }
      if bytes.isEmpty { return }
      let sent = context.writeAndFlush(wrapOutboundOut(context.channel.allocator.buffer(bytes: bytes)))
      if hasBegun { return }
      hasBegun = true
      let bound = NIOLoopBound(self, eventLoop: context.eventLoop)
      sent.whenComplete { _ in bound.value.queue.leave(bound.value) }
    }

    private func refuse(_ reason: String, _ context: ChannelHandlerContext) {
      queue.logger.warning("observer refused: \(reason)")
      let line = context.channel.allocator.buffer(string: "refused: \(reason)\n")
      context.writeAndFlush(wrapOutboundOut(line), promise: nil)
      context.close(promise: nil)
    }
  }
#endif
