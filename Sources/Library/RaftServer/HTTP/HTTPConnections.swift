#if RealNodes
  import NIOCore
  import Synchronization

  /// The open connections of an ``HTTPListener``, which live on several event loops.
  final class HTTPConnections: Sendable {
    private struct Connection {
      let channel: any Channel
      /// When the connection became idle, or nil while a request is being handled.
      var idleSince: NIODeadline?
    }

    private let countMax: Int
    private let connections: Mutex<[ObjectIdentifier: Connection]> = Mutex([:])
    private let isClosed: Atomic<Bool> = Atomic(false)

    init(countMax: Int) { self.countMax = countMax }

    var isEmpty: Bool { connections.withLock { $0.isEmpty } }
    var isClosing: Bool { isClosed.load(ordering: .sequentiallyConsistent) }

    /// Registers a connection. If the connection limit has been reached, evicts the connection that has been idle longest, or throws if all
    /// connections are busy.
    func admit(_ channel: any Channel) throws {
      let id = ObjectIdentifier(channel)
      let evicted: (any Channel)? = try connections.withLock { connections in
        if isClosing { throw ServerError.notRunning }
        var evicted: (any Channel)?
        if connections.count >= countMax {
          let oldest: (key: ObjectIdentifier, value: Connection)? = connections.min {
            ($0.value.idleSince ?? .distantFuture) < ($1.value.idleSince ?? .distantFuture)
          }
          guard let oldest, oldest.value.idleSince != nil else { throw ServerError.tooManyConnections(countMax) }
          evicted = connections.removeValue(forKey: oldest.key)?.channel
        }
        connections[id] = Connection(channel: channel, idleSince: .now())
        return evicted
      }
      evicted?.close(promise: nil)
      channel.closeFuture.whenComplete { _ in self.connections.withLock { $0[id] = nil } }
    }

    func mark(_ channel: any Channel, isBusy: Bool) {
      connections.withLock { $0[ObjectIdentifier(channel)]?.idleSince = isBusy ? nil : .now() }
    }

    func close(includingBusy: Bool) {
      isClosed.store(true, ordering: .sequentiallyConsistent)
      let channels: [any Channel] = connections.withLock { $0.values.filter { includingBusy || $0.idleSince != nil }.map(\.channel) }
      for channel in channels { channel.close(promise: nil) }
    }
  }
#endif
