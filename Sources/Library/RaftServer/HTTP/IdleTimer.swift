#if RealNodes
  import NIOCore

  /// Closes a channel at a deadline. Every request postpones the deadline several times. To keep this cheap, postponing the deadline does
  /// not schedule a new task.
  ///
  /// Confined to the channel's event loop.
  final class IdleTimer {
    private let channel: any Channel
    private var deadline: NIODeadline?
    private var check: (time: NIODeadline, task: Scheduled<Void>)?

    init(closing channel: any Channel) { self.channel = channel }

    func close(after duration: Duration) {
      let time: NIODeadline = .now() + TimeAmount(duration)
      deadline = time
      if check.map({ time < $0.time }) ?? true { scheduleCheck(at: time) }
    }

    /// Removes the deadline until the next ``close(after:)``.
    func pause() { deadline = nil }

    /// Releases the channel. Call this after the channel has closed.
    func cancel() {
      check?.task.cancel()
      (deadline, check) = (nil, nil)
    }

    private func scheduleCheck(at time: NIODeadline) {
      check?.task.cancel()
      let bound: NIOLoopBound<IdleTimer> = NIOLoopBound(self, eventLoop: channel.eventLoop)
      check = (time, channel.eventLoop.scheduleTask(deadline: time) { bound.value.closeIfDue() })
    }

    private func closeIfDue() {
      check = nil
      guard let deadline else { return }
      if deadline > .now() { scheduleCheck(at: deadline) } else { channel.close(promise: nil) }
    }
  }
#endif
