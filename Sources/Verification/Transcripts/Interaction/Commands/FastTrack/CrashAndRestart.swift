import Raft

extension InteractionEnvironment {
  /// `crash 2`: discards everything that is not on the node's disk, including work queued for its storage threads. Messages already sent to
  /// other nodes stay in flight.
  mutating func crash(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    nodes[position].appendWork = []
    nodes[position].applyWork = []
    nodes[position].isDown = true
    // Self-addressed messages and storage thread responses are local, so they are lost in the crash.
    let id = nodes[position].id
    messages.removeAll { $0.to == id && ($0.from == id || $0.from.isLocalThread) }
  }

  /// `restart 2 fast=false`: restarts the node from its disk, crashing it first if it is running. The application's state survives. `fast`
  /// overrides whether the node uses the fast track.
  mutating func restart(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive, mayBeDown: true)
    if !nodes[position].isDown { try crash(directive) }
    var config = nodes[position].config
    for argument in directive.arguments.dropFirst() {
      guard argument.key == "fast", let value = argument.values?.first else {
        throw .malformed(directive.error("expected fast=true or fast=false, not \(argument.key)"))
      }
      config.chooseTrack(isFast: try parsing { () throws(TranscriptError) in try directive.boolean(value, of: "fast") })
    }
    nodes[position].startCount += 1
    config.seed = config.id.value + 1000 * UInt64(nodes[position].startCount)
    let disk = nodes[position].raft.storage
    config.applied = max(disk.history.last?.index ?? 0, disk.memory.snapshot().index)
    nodes[position].raft = try reportingErrors { () throws(StartError) in try start(config, on: disk) }
    nodes[position].isDown = false
    nodes[position].isReadyUnfinished = false
  }
}
