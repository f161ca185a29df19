#if RealNodes
  import Logging
  import NIOCore
  import Raft
  import RaftCoding

  /// Receives messages on a connection that a peer opened. Any protocol violation closes the connection.
  final class PeerReceiver: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private enum State {
      case awaitingHandshake
      case awaitingConfirmation(Handshake, credentials: String)
      /// The handshake is complete, and the peer has yet to answer this node's own call.
      case locating
      case open
      case closed
    }

    /// How many bytes of messages wait while the peer is being located. Later ones are dropped.
    private static let waitingByteCountMax: Int = 4 << 20

    private let shared: PeerContext
    /// Throws if the transport has no room for the peer.
    private let admit: (Handshake) throws -> Void
    /// Also gets the address at which to call the peer back, if an ``AddressVerifier`` has accepted one.
    private let onOpen: (Handshake, String?) -> Void
    private let deliver: @Sendable (TransportEvent) -> Void
    private var state: State = .awaitingHandshake
    private var peer: NodeID = noNode
    private var timeout: Scheduled<Void>?
    /// The messages of the current read burst, which are delivered as one batch.
    private var messages: [Message] = []
    private var waitingByteCount: Int = 0

    init(
      shared: PeerContext, admit: @escaping (Handshake) throws -> Void, onOpen: @escaping (Handshake, String?) -> Void,
      deliver: @escaping @Sendable (TransportEvent) -> Void
    ) {
      (self.shared, self.admit, self.onOpen, self.deliver) = (shared, admit, onOpen, deliver)
    }

    func handlerAdded(context: ChannelHandlerContext) {
      let channel: any Channel = context.channel
      timeout = context.eventLoop.scheduleTask(in: TimeAmount(shared.limits.handshake)) { channel.close(promise: nil) }
    }

    func handlerRemoved(context: ChannelHandlerContext) {
      timeout?.cancel()
      state = .closed
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      let frame: ByteBuffer = unwrapInboundIn(data)
      do {
        switch state {
        case .awaitingHandshake: try answerHandshake(Array(frame.readableBytesView), on: context.channel)
        case .awaitingConfirmation(let handshake, let credentials):
          if frame.readableBytes > 0 { throw PeerRejection("expected an empty frame to complete the handshake") }
          try KeepAlive.start(on: context.channel, with: handshake, shared: shared)
          locate(handshake, credentials: credentials, context)
        case .locating:
          waitingByteCount += frame.readableBytes
          if frame.readableBytes > 0 && waitingByteCount <= Self.waitingByteCountMax { messages.append(try message(decoding: frame)) }
        case .open where frame.readableBytes == 0: break  // A keep-alive.
        case .open: messages.append(try message(decoding: frame))
        case .closed: break
        }
      } catch { close(context, because: error) }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
      deliverMessages()
      context.fireChannelReadComplete()
    }

    private func deliverMessages() {
      guard case .open = state, !messages.isEmpty else { return }
      deliver(.messages(messages))
      messages = []
    }

    /// This follows the reply to the handshake, because each of two nodes needs the other's reply to locate it.
    private func locate(_ handshake: Handshake, credentials: String, _ context: ChannelHandlerContext) {
      state = .locating
      // The calls that locate the peer have their own limits.
      timeout?.cancel()
      func finish(_ address: Result<String?, any Error>) {
        guard case .locating = state else { return }
        do {
          // A joining node may have committed to another cluster since its reply.
          try shared.check(handshake, on: context.channel)
          let accepted: String? = try address.get()
          try admit(handshake)
          try shared.accept(credentials, of: peer, on: context.channel)
          open(handshake, acceptedAddress: accepted)
          deliverMessages()
        } catch { close(context, because: error) }
      }
      guard let verifier: any AddressVerifier = shared.addressVerifier else { return finish(.success(nil)) }
      let result: EventLoopPromise<String> = context.eventLoop.makePromise()
      result.futureResult.assumeIsolated().whenComplete { address in finish(address.map { $0 }) }
      verifier.locate(handshake) { result.completeWith($0) }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { close(context, because: error) }

    private func answerHandshake(_ bytes: [UInt8], on channel: any Channel) throws {
      guard let handshake = Handshake(decoding: bytes), handshake.credentials == nil || shared.verifier != nil else {
        throw PeerRejection(Handshake.unknownVersionReply)
      }
      peer = handshake.from
      do { try shared.check(handshake, on: channel) } catch let rejection as PeerRejection where rejection.presentsCredentials {
        channel.sendFrame(shared.handshake(to: peer).encoded)
        throw rejection
      }
      try admit(handshake)
      guard let credentials: String = handshake.credentials else { return open(handshake, acceptedAddress: nil) }
      state = .awaitingConfirmation(handshake, credentials: credentials)
      shared.greet(peer, on: channel)
    }

    private func open(_ handshake: Handshake, acceptedAddress: String?) {
      state = .open
      timeout?.cancel()
      shared.cluster.join(ClusterID(handshake.cluster))
      onOpen(handshake, acceptedAddress)
    }

    private func message(decoding frame: ByteBuffer) throws -> Message {
      let message: Message = try frame.withUnsafeReadableBytes { try Message(decodingBuffer: $0) }
      // These messages may name a sender other than the peer: a forwarded request keeps its original sender, and a leadership transfer
      // stores its target in `from`.
      let isForwarded: Bool = message.kind == .propose || message.kind == .readIndex || message.kind == .transferLeader
      let isSenderValid: Bool = message.from == peer || (isForwarded && !message.from.isLocalThread)
      guard message.to == shared.node, isSenderValid, !message.kind.isLocal, message.kind != .forgetLeader else {
        throw PeerRejection("node \(peer) sent an unexpected \(message.kind) from node \(message.from) to node \(message.to)")
      }
      return message
    }

    private func close(_ context: ChannelHandlerContext, because error: any Error) {
      if case .closed = state { return }
      state = .closed
      messages = []
      let address: String = context.channel.remoteAddress.map { "\($0)" } ?? "unknown"
      let reason: String = PeerRejection.explaining(error)
      shared.logger.warning("connection refused: \(reason)", metadata: ["raft.peer": "\(peer)", "raft.address": "\(address)"])
      // Send the reason, so that it appears in the peer's log too.
      if peer != noNode || error is PeerRejection { context.channel.sendFrame(Array(reason.utf8.prefix(Handshake.byteCountMax))) }
      context.close(promise: nil)
    }
  }
#endif
