#if RealNodes
  import NIOCore
  import Synchronization

  /// A connection on its way to whoever uses it. It may never arrive, as when a listener ends. Then this closes it: NIO traps at one that is only dropped.
  final class PendingConnection<Inbound: Sendable, Outbound: Sendable>: Sendable {
    private let connection: NIOAsyncChannel<Inbound, Outbound>
    private let isTaken = Atomic(false)

    /// Has to be called on the channel's event loop.
    init(_ channel: any Channel) throws { connection = try NIOAsyncChannel(wrappingChannelSynchronously: channel) }

    /// The connection, which the caller has to close.
    func take() -> NIOAsyncChannel<Inbound, Outbound> {
      isTaken.store(true, ordering: .relaxed)
      return connection
    }

    deinit {
      if isTaken.load(ordering: .relaxed) { return }
      Task { [connection] in try? await connection.executeThenClose { _, _ in } }
    }
  }
#endif
