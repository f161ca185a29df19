#if RealNodes
  import Dispatch
  import Raft
  import RaftRecording
  import Synchronization

  /// A transport that can drop, delay and hold outgoing messages, for tests and demonstrations. Each link preserves order.
  public final class FaultyTransport: Transport {
    private struct Link {
      var faults = LinkFaults()
      var waiting: [(due: DispatchTime, message: Message)] = []
      /// The approximate size of the queued messages.
      var byteCount = 0
    }

    private struct State {
      var links: [NodeID: Link] = [:]
      var deliver: (@Sendable (TransportEvent) -> Void)?
    }

    /// Runs closures on the node's executor.
    private actor Dispatcher {
      let executor: any SerialExecutor
      nonisolated var unownedExecutor: UnownedSerialExecutor { executor.asUnownedSerialExecutor() }

      init(on executor: any SerialExecutor) { self.executor = executor }

      func run(_ body: @Sendable () -> Void) { body() }
    }

    /// A link drops messages once this many bytes are queued.
    private static let waitingByteCountMax = 16 << 20

    private let base: any Transport
    private let dispatcher: Dispatcher
    private let state = Mutex(State())

    /// Wraps a transport. Initially there are no faults.
    public init(_ base: any Transport) {
      self.base = base
      dispatcher = Dispatcher(on: base.executor)
    }

    /// Changes the faults of the link to a node.
    public func change(linkTo node: NodeID, _ change: FaultCommand.LinkChange) {
      state.withLock { $0.links[node, default: Link()].faults.apply(change) }
      sendDue(at: .now())
    }

    /// Removes all faults and sends the queued messages.
    public func heal() {
      state.withLock { state in
        for node in state.links.keys {
          state.links[node]?.faults = LinkFaults()
          for position in state.links[node]?.waiting.indices ?? 0..<0 { state.links[node]?.waiting[position].due = .now() }
        }
      }
      sendDue(at: .now())
    }

    /// Sends messages, subject to the faults of their links.
    public func send(_ messages: [Message]) {
      let now = DispatchTime.now()
      var latencies: Set<Int> = []
      state.withLock { state in
        for message in messages {
          let latency = state.links[message.to]?.faults.latencyMilliseconds ?? 0
          if state.links[message.to]?.byteCount ?? 0 > Self.waitingByteCountMax {
            lose(message, state)
            continue
          }
          state.links[message.to, default: Link()].waiting.append((now + .milliseconds(latency), message))
          state.links[message.to]?.byteCount += Self.byteCount(of: message)
          if latency > 0 { latencies.insert(latency) }
        }
      }
      for latency in latencies { sendDue(at: now + .milliseconds(latency)) }
      sendDue()
    }

    private func sendDue(at time: DispatchTime) {
      DispatchQueue.global().asyncAfter(deadline: time) { Task { await self.dispatcher.run { self.sendDue() } } }
    }

    private func sendDue() {
      let now = DispatchTime.now()
      var passing: [Message] = []
      state.withLock { state in
        guard state.deliver != nil else { return }
        for node in state.links.keys.sorted() {
          guard let faults = state.links[node]?.faults, !faults.isHeld else { continue }
          let due = state.links[node]?.waiting.prefix { $0.due <= now }.map(\.message) ?? []
          state.links[node]?.waiting.removeFirst(due.count)
          state.links[node]?.byteCount -= due.reduce(0) { $0 + Self.byteCount(of: $1) }
          for message in due {
            if faults.loses(message.kind, draw: .random(in: 0..<100)) { lose(message, state) } else { passing.append(message) }
          }
        }
      }
      if !passing.isEmpty { base.send(passing) }
    }

    /// Drops a message. If the message is a snapshot, reports the failure to the sending leader, which pauses replication to the recipient
    /// until it learns whether the snapshot was delivered. Other messages are dropped silently.
    private func lose(_ message: Message, _ state: State) {
      guard message.kind == .snapshot, let deliver = state.deliver else { return }
      Task { await dispatcher.run { deliver(.snapshotSent(message.to, succeeded: false)) } }
    }

    private static func byteCount(of message: Message) -> Int {
      message.entries.reduce(256 + (message.snapshot?.data.count ?? 0)) { $0 + $1.data.count }
    }
  }

  extension FaultyTransport {
    /// The executor of the wrapped transport.
    public var executor: any SerialExecutor { base.executor }

    /// Starts the wrapped transport. Incoming messages are not affected by faults.
    public func start(_ deliver: @escaping @Sendable (TransportEvent) -> Void) async throws {
      state.withLock { $0.deliver = deliver }
      try await base.start(deliver)
    }

    /// Forwards to the wrapped transport.
    public func setAddress(_ address: String?, of node: NodeID) { base.setAddress(address, of: node) }

    /// Forwards to the wrapped transport.
    public func setFounders(_ founders: String) { base.setFounders(founders) }

    /// Forwards to the wrapped transport.
    public func setVerifier(_ verifier: any PeerVerifier) { base.setVerifier(verifier) }

    /// Drops the queued messages and closes all connections.
    public func stop() async {
      state.withLock { $0 = State() }
      await base.stop()
    }
  }

  extension FaultyTransport: ConnectingTransport {
    private var connections: (any ConnectingTransport)? { base as? any ConnectingTransport }

    var listeningAddress: String? { connections?.listeningAddress }

    func setLimits(_ limits: ConnectionLimits) { connections?.setLimits(limits) }

    func connectionFailure(of peer: NodeID) -> String? { connections?.connectionFailure(of: peer) }

    func disconnect(_ peer: NodeID) { connections?.disconnect(peer) }

    func probe(_ address: String, for node: NodeID) async -> ProbeResult? { await connections?.probe(address, for: node) }
  }
#endif
