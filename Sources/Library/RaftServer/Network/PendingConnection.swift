#if RealNodes
  import NIOCore
  import Synchronization

  /// Holds a new connection, and closes it if `take()` is never called. NIO traps if an `NIOAsyncChannel` is dropped while open.
  final class PendingConnection<Inbound: Sendable, Outbound: Sendable>: Sendable {
    private let connection: NIOAsyncChannel<Inbound, Outbound>
    private let isTaken = Atomic(false)

    /// Must be called on the channel's event loop.
    init(_ channel: any Channel) throws { connection = try NIOAsyncChannel(wrappingChannelSynchronously: channel) }

    /// Transfers ownership of the connection to the caller, which must close it.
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
