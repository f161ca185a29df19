#if RealNodes
  import Logging
  import NIOCore
  import RaftRecording

  /// Sends the node's state to one observer at a time, so that at most one serialized state is in memory.
  final class ObserverQueue: @unchecked Sendable {
    /// The pause after sending the node's state to one observer, before serving the next.
    private static let pause = TimeAmount.milliseconds(100)

    let recorder: FlightRecorder
    let options: ObservationPort.Options
    let logger: Logger
    private let eventLoop: any EventLoop
    // Confined to the event loop.
    private var connectionCount = 0
    private var waiting: [ObserverHandler] = []
    private var served: ObserverHandler?
    private var isPausing = false

    init(eventLoop: any EventLoop, recorder: FlightRecorder, options: ObservationPort.Options, logger: Logger) {
      (self.eventLoop, self.recorder, self.options, self.logger) = (eventLoop, recorder, options, logger)
    }

    func receive(on channel: any Channel) throws {
      // Accept a few connections beyond the limit, so that they can be sent the reason for the refusal. Cap them to save file descriptors.
      if connectionCount >= options.observersMax + 32 { throw ServerError.tooManyConnections(connectionCount) }
      connectionCount += 1
      channel.closeFuture.whenComplete { _ in self.connectionCount -= 1 }
      try options.security?.protect(channel, isServer: true)
      try channel.pipeline.syncOperations.addHandler(ObserverHandler(queue: self, isRefused: connectionCount > options.observersMax))
    }

    func enqueue(_ observer: ObserverHandler) {
      waiting.append(observer)
      if served == nil && !isPausing { serveNext() }
    }

    /// Removes an observer from the queue after it has received the node's state or disconnected.
    func leave(_ observer: ObserverHandler) {
      waiting.removeAll { $0 === observer }
      guard served === observer else { return }
      served = nil
      isPausing = true
      eventLoop.scheduleTask(in: Self.pause) {
        self.isPausing = false
        self.serveNext()
      }
    }

    private func serveNext() {
      if waiting.isEmpty { return }
      let next = waiting.removeFirst()
      served = next
      next.begin()
    }
  }
#endif
