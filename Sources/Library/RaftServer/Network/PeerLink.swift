#if RealNodes
  import Logging
  import NIOCore
  import NIOPosix
  import Raft
  import RaftCoding

  /// The outgoing connection to a peer, which is reopened whenever it closes. Confined to its event loop.
  final class PeerLink {
    private enum State {
      case waiting
      case connecting
      case handshaking(any Channel)
      case open(any Channel)
      case closed
    }

    private static let firstDelay: TimeAmount = .milliseconds(20)
    private static let longestDelay: TimeAmount = .seconds(2)
    /// Shorter than an election timeout, so that a peer that comes back without its data is reached before it campaigns.
    private static let longestDelayWhileDown: TimeAmount = .milliseconds(250)

    private let peer: NodeID
    private let shared: PeerContext
    private let eventLoop: any EventLoop
    private let deliver: @Sendable (TransportEvent) -> Void
    private var addresses: PeerAddresses
    /// Why the last attempt at each address has failed, since the link was last open.
    private var failures: [String: String] = [:]
    private var state: State = .waiting
    private var retry: Scheduled<Void>?
    private var delay: TimeAmount = PeerLink.firstDelay
    private var queuedByteCount: Int = 0
    /// The run of the peer that answered the latest handshake.
    private var peerRunID: UInt64?

    private var bound: NIOLoopBound<PeerLink> { NIOLoopBound(self, eventLoop: eventLoop) }

    private var channel: (any Channel)? {
      switch state {
      case .handshaking(let channel), .open(let channel): channel
      case .waiting, .connecting, .closed: nil
      }
    }

    init(
      to peer: NodeID, at address: String, shared: PeerContext, eventLoop: any EventLoop,
      deliver: @escaping @Sendable (TransportEvent) -> Void
    ) {
      self.peer = peer
      self.shared = shared
      self.eventLoop = eventLoop
      addresses = PeerAddresses(stored: address)
      // Always deliver events asynchronously, so that a send that fails immediately does not re-enter the node.
      self.deliver = { event in eventLoop.execute { deliver(event) } }
      connect()
    }

    /// Why the attempts to connect fail, or nil if none has failed since the link was last open.
    var failure: String? {
      let reasons: [String] = failures.sorted { $0.key < $1.key }.map { "at \($0.key), \($0.value)" }
      return reasons.isEmpty ? nil : reasons.joined(separator: ", and ")
    }

    func updateAddresses(_ update: (inout PeerAddresses) -> Void) {
      let former: String = addresses.current
      update(&addresses)
      failures = failures.filter { addresses.candidates.contains($0.key) }
      if addresses.current == former { return }
      delay = Self.firstDelay
      if let channel { channel.close(promise: nil) } else { connect() }
    }

    /// Replaces a connection to an earlier run of the peer, which a proxy may have kept open.
    func reconnect(unlessConnectedTo runID: UInt64?) {
      guard case .open(let channel) = state, peerRunID != runID else { return }
      channel.close(promise: nil)
    }

    func close() {
      let channel: (any Channel)? = self.channel
      state = .closed
      retry?.cancel()
      channel?.close(promise: nil)
    }

    /// Sends messages, or drops them if there is no connection or its queue is full.
    func send(_ messages: [Message]) {
      guard case .open(let channel) = state, queuedByteCount < shared.options.waitingByteCountMax else {
        return drop(messages)
      }
      let encoded: [[UInt8]] = messages.map { $0.encoded() }
      if let longest: Int = encoded.map(\.count).max(), longest > shared.options.frameByteCountMax {
        shared.logger.error("dropped a message of \(longest) bytes: the frame limit is \(shared.options.frameByteCountMax)")
        return drop(messages)
      }
      let count: Int = encoded.reduce(0) { $0 + $1.count + 4 }
      var buffer: ByteBuffer = channel.allocator.buffer(capacity: count)
      for bytes in encoded { buffer.writeFrame(bytes) }
      queuedByteCount += count
      let hasSnapshot: Bool = messages.contains { $0.kind == .snapshot }
      channel.writeAndFlush(buffer).whenComplete { [bound, deliver, peer] result in
        bound.value.queuedByteCount -= count
        let succeeded: Bool = (try? result.get()) != nil
        if hasSnapshot { deliver(.snapshotSent(peer, succeeded: succeeded)) }
        if !succeeded { deliver(.unreachable(peer)) }
      }
    }

    private func drop(_ messages: [Message]) {
      if messages.contains(where: { $0.kind == .snapshot }) { deliver(.snapshotSent(peer, succeeded: false)) }
      deliver(.unreachable(peer))
    }

    /// Connects now, unless there is a connection or an attempt is in progress.
    func connect() {
      guard case .waiting = state else { return }
      let address: String = addresses.beginAttempt()
      guard let target = try? NetworkAddress(address) else { return }
      state = .connecting
      retry?.cancel()
      let lookup: HostLookup = shared.lookUp(target, on: eventLoop)
      ClientBootstrap(group: eventLoop).resolver(lookup).connectTimeout(TimeAmount(shared.limits.connect))
        .channelOption(.tcpOption(.tcp_nodelay), value: 1)
        .channelOption(.tcpOption(SocketLimits.timeoutOption), value: SocketLimits.timeout(shared.limits.acknowledgement))
        .channelInitializer { [bound] channel in
          channel.eventLoop.makeCompletedFuture { try bound.value.configure(channel, to: address) }
        }
        .connect(host: target.host, port: target.port)
        .whenComplete { [bound] result in
          switch result {
          case .success(let channel): bound.value.startHandshake(on: channel, to: address)
          case .failure(let error): bound.value.connectionFailed(to: address, with: error, after: lookup)
          }
        }
    }

    private func connectionFailed(to address: String, with error: any Error, after lookup: HostLookup) {
      var reason: String = lookup.failure ?? "nothing accepts the connection"
      if case ChannelError.connectTimeout = error {
        reason = Self.explainTimeout(lookup.failure ?? "nothing answers", limit: shared.limits.connect)
      }
      shared.logger.debug("not connected: \(error)", metadata: ["raft.peer": "\(peer)", "raft.address": "\(address)"])
      noteFailure(at: address, reason: reason)
      delay = min(delay, Self.longestDelayWhileDown)
      reconnectLater()
    }

    private static func explainTimeout(_ cause: String, limit: Duration) -> String {
      "\(cause) (the limit of \(limit.wholeMilliseconds) ms grows with the election timeout)"
    }

    private func noteFailure(at address: String, reason: String) {
      if case .closed = state { return }
      addresses.alternate(after: address)
      guard addresses.candidates.contains(address) else { return }
      let isNew: Bool = failures.updateValue(reason, forKey: address) != reason
      if isNew { shared.logger.warning("cannot reach node \(peer): at \(address), \(reason)") }
    }

    private func configure(_ channel: any Channel, to address: String) throws {
      try shared.options.security?.protect(channel, isServer: false)
      let onReply: (Handshake) -> Void = { [weak self] in self?.confirm($0) }
      try channel.pipeline.syncOperations.addHandler(ByteToMessageHandler(FrameDecoder(byteCountMax: Handshake.byteCountMax)))
      let dialer = PeerDialer(peer: peer, address: address, shared: shared, onReply: shared.verifier == nil ? nil : onReply)
      try channel.pipeline.syncOperations.addHandler(dialer)
    }

    private func startHandshake(on channel: any Channel, to address: String) {
      if case .closed = state { return channel.close(promise: nil) }
      state = .handshaking(channel)
      shared.greet(peer, on: channel)
      if shared.verifier == nil { open(channel) }
      let start: NIODeadline = .now()
      let deadline: NIODeadline = start + TimeAmount(shared.limits.handshake)
      let timeout: Scheduled<Void> = eventLoop.scheduleTask(deadline: deadline) { [bound] in
        if case .handshaking = bound.value.state { channel.close(promise: nil) }
      }
      channel.closeFuture.whenComplete { [bound, origin = shared.origin] _ in
        timeout.cancel()
        // A node that adopts an origin ends its other handshakes itself.
        if bound.value.shared.origin == origin {
          bound.value.noteUnfinishedHandshake(at: address, isOverdue: NIODeadline.now() >= deadline)
        }
        // Reset the backoff only if the connection stayed open for a while, because a peer may close every connection immediately.
        if NIODeadline.now() - start > PeerLink.longestDelay { bound.value.delay = PeerLink.firstDelay }
        bound.value.reconnectLater()
      }
      if address != addresses.current { channel.close(promise: nil) }
    }

    private func noteUnfinishedHandshake(at address: String, isOverdue: Bool) {
      guard case .handshaking = state else { return }
      let timeout: String = Self.explainTimeout("the handshake takes too long", limit: shared.limits.handshake)
      noteFailure(at: address, reason: isOverdue ? timeout : "the handshake fails")
    }

    private func confirm(_ reply: Handshake) {
      guard case .handshaking(let channel) = state else { return }
      peerRunID = reply.runID
      channel.sendFrame([])
      open(channel)
    }

    private func open(_ channel: any Channel) {
      state = .open(channel)
      failures = [:]
      shared.logger.info("connected", metadata: ["raft.peer": "\(peer)", "raft.address": "\(addresses.current)"])
    }

    private func reconnectLater() {
      if case .closed = state { return }
      state = .waiting
      retry = eventLoop.scheduleTask(in: delay) { [bound] in bound.value.connect() }
      delay = min(delay + delay, Self.longestDelay)
    }
  }
#endif
