#if RealNodes
  import Dispatch
  import Raft
  import RaftRecording
  import Synchronization

  /// A transport whose outgoing messages can be lost, delayed and held on purpose, for tests and demonstrations. A link keeps their order.
  public final class FaultyTransport: Transport {
    private struct Link {
      var faults = LinkFaults()
      var waiting: [(due: DispatchTime, message: Message)] = []
      /// The payloads of what waits, and a little for each message.
      var byteCount = 0
    }

    private struct State {
      var links: [NodeID: Link] = [:]
      var deliver: (@Sendable (TransportEvent) -> Void)?
    }

    /// Tells the node something on its own executor.
    private actor Messenger {
      let executor: any SerialExecutor
      nonisolated var unownedExecutor: UnownedSerialExecutor { executor.asUnownedSerialExecutor() }

      init(on executor: any SerialExecutor) { self.executor = executor }

      func run(_ body: @Sendable () -> Void) { body() }
    }

    /// So much may wait on a link. What comes then is lost.
    private static let waitingByteCountMax = 16 << 20

    private let base: any Transport
    private let messenger: Messenger
    private let state = Mutex(State())

    /// Puts links without faults in front of a transport.
    public init(_ base: any Transport) {
      self.base = base
      messenger = Messenger(on: base.executor)
    }

    /// Changes what becomes of the messages to a node.
    public func change(linkTo node: NodeID, _ change: ClusterOrder.LinkChange) {
      state.withLock { $0.links[node, default: Link()].faults.apply(change) }
      sendDue(at: .now())
    }

    /// Ends all faults. What waits leaves.
    public func heal() {
      state.withLock { state in
        for node in state.links.keys {
          state.links[node]?.faults = LinkFaults()
          for position in state.links[node]?.waiting.indices ?? 0..<0 { state.links[node]?.waiting[position].due = .now() }
        }
      }
      sendDue(at: .now())
    }

    /// Sends what the links let pass, when they do.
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
      DispatchQueue.global().asyncAfter(deadline: time) { Task { await self.messenger.run { self.sendDue() } } }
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

    /// A network tells nobody of what it loses. But a leader sends a node nothing until it has heard what became of a snapshot.
    private func lose(_ message: Message, _ state: State) {
      guard message.kind == .snapshot, let deliver = state.deliver else { return }
      Task { await messenger.run { deliver(.snapshotSent(message.to, succeeded: false)) } }
    }

    private static func byteCount(of message: Message) -> Int {
      message.entries.reduce(256 + (message.snapshot?.data.count ?? 0)) { $0 + $1.data.count }
    }
  }

  extension FaultyTransport {
    /// That of the transport behind the links.
    public var executor: any SerialExecutor { base.executor }

    /// Starts the transport behind the links. What arrives is handed over as it comes.
    public func start(_ deliver: @escaping @Sendable (TransportEvent) -> Void) async throws {
      state.withLock { $0.deliver = deliver }
      try await base.start(deliver)
    }

    /// Tells the transport behind the links.
    public func setAddress(_ address: String?, of node: NodeID) { base.setAddress(address, of: node) }

    /// Tells the transport behind the links.
    public func setFounders(_ founders: String) { base.setFounders(founders) }

    /// Drops what waits, and ends all connections.
    public func stop() async {
      state.withLock { $0 = State() }
      await base.stop()
    }
  }
#endif
