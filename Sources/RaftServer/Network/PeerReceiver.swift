#if RealNodes
  import Logging
  import NIOCore
  import Raft
  import RaftCoding

  /// Takes what another node sends over a connection that it has opened. Whatever it should not say ends the connection.
  final class PeerReceiver: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    /// Whoever connects has to say who they are within this time.
    private static let greetingTimeMax = TimeAmount.seconds(5)

    /// What a peer must not say.
    struct Misbehaviour: Error, CustomStringConvertible {
      var description: String
    }

    private let node: NodeID
    private let cluster: ClusterMark
    private let logger: Logger
    private let greeted: (Greeting) -> Void
    private let deliver: @Sendable (TransportEvent) -> Void
    private var peer: NodeID?
    private var patience: Scheduled<Void>?
    /// The messages since the last time that the network had no more.
    private var messages: [Message] = []

    init(
      node: NodeID, cluster: ClusterMark, logger: Logger, greeted: @escaping (Greeting) -> Void,
      deliver: @escaping @Sendable (TransportEvent) -> Void
    ) {
      self.node = node
      self.cluster = cluster
      self.logger = logger
      self.greeted = greeted
      self.deliver = deliver
    }

    func handlerAdded(context: ChannelHandlerContext) {
      let channel = context.channel
      patience = context.eventLoop.scheduleTask(in: Self.greetingTimeMax) { channel.close(promise: nil) }
    }

    func handlerRemoved(context: ChannelHandlerContext) { patience?.cancel() }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      let frame = unwrapInboundIn(data)
      do {
        let bytes = Array(frame.readableBytesView)
        if let peer { messages.append(try message(decoding: bytes, from: peer)) } else { try greet(bytes) }
      } catch { end(context, error) }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
      if !messages.isEmpty { deliver(.messages(messages)) }
      messages = []
      context.fireChannelReadComplete()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { end(context, error) }

    private func greet(_ bytes: [UInt8]) throws {
      guard let greeting = Greeting(decoding: bytes) else { throw Misbehaviour(description: "it does not greet as a node does") }
      if let objection = cluster.objection(to: ClusterMark(greeting.cluster)) { throw Misbehaviour(description: objection) }
      if greeting.to != node { throw Misbehaviour(description: "it looks for node \(greeting.to); this is node \(node)") }
      if greeting.from == node { throw Misbehaviour(description: "it says that it is node \(node), as this one") }
      peer = greeting.from
      patience?.cancel()
      greeted(greeting)
    }

    private func message(decoding bytes: [UInt8], from peer: NodeID) throws -> Message {
      let message = try Message(decoding: bytes)
      // What is passed on to a leader keeps the name of who asked first, and a transfer has that of the successor.
      let isPassedOn = [.propose, .readIndex, .transferLeader].contains(message.kind)
      let isTrue = message.from == peer || (isPassedOn && message.from != .localAppendThread && message.from != .localApplyThread)
      guard message.to == node, isTrue, !message.kind.isLocal, message.kind != .forgetLeader else {
        throw Misbehaviour(description: "node \(peer) sends \(message.kind) from \(message.from) to \(message.to)")
      }
      return message
    }

    private func end(_ context: ChannelHandlerContext, _ error: any Error) {
      let address = context.channel.remoteAddress.map { "\($0)" } ?? "unknown"
      logger.warning("connection refused: \(error)", metadata: ["raft.peer": "\(peer ?? noNode)", "raft.address": "\(address)"])
      messages = []
      // So that the other side's log says it too. Nothing is told to who did not greet as a node does.
      if peer != nil || error is Misbehaviour {
        var buffer = context.channel.allocator.buffer(capacity: Greeting.byteCountMax)
        buffer.writeFrame(Array("\(error)".utf8.prefix(Greeting.byteCountMax)))
        context.writeAndFlush(wrapOutboundOut(buffer), promise: nil)
      }
      context.close(promise: nil)
    }
  }
#endif
