import ClusterView
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

/// A pane that a lesson can bring into view.
package enum LessonPaneChoice: String, Hashable, Sendable, CaseIterable {
  case messages, votes, events
}

/// A `show`, `animate` or `point` line in a lesson, which directs the picture for the text or question that follows.
package struct LessonCue: Hashable, Sendable {
  enum Target: Hashable, Sendable {
    case scene(LessonScene)
    case exhibit(Exhibit)
    /// The commands before this line only set the scene.
    case movementStart
    case node(NodeSelector)
    /// The entry at an index on the given node or, if the node is nil, on every node that has one.
    case entry(NodeSelector?, LogIndex)
    case messages(MessagePattern)
  }

  var line: Int
  var target: Target

  /// Parses the arguments of a `show` line.
  static func show(_ text: String, line: Int) throws(CommandSyntaxError) -> LessonCue {
    var reader = TokenReader(try Token.words(of: text))
    if let exhibit = try Exhibit.read(from: &reader) { return LessonCue(line: line, target: .exhibit(exhibit)) }
    return LessonCue(line: line, target: .scene(try LessonScene.parse(text)))
  }

  /// Parses the arguments of a `point` line, such as `point S2`, `point S2 index 3` or `point messages MsgVote from 2`.
  static func point(_ text: String, line: Int) throws(CommandSyntaxError) -> LessonCue {
    var reader = TokenReader(try Token.words(of: text))
    _ = reader.take("at")
    let target: Target
    if reader.take("messages") || reader.take("message") {
      var pattern = MessagePattern()
      try pattern.readParts(from: &reader)
      target = .messages(pattern)
    } else if reader.take("index") {
      target = .entry(nil, try reader.index())
    } else {
      let node: NodeSelector = try reader.node()
      target = reader.take("index") ? .entry(node, try reader.index()) : .node(node)
    }
    try reader.end()
    return LessonCue(line: line, target: target)
  }

  /// Returns the nodes, log entries or messages that the cue highlights.
  ///
  /// - Throws: If the cue refers to a node, log entry or message that does not exist.
  func highlights(in run: Run) throws(CommandFailure) -> [Highlight] {
    switch target {
    case .scene, .exhibit, .movementStart: return []
    case .node(let node): return [.node(try run.known(node))]
    case .entry(let node?, let index):
      let id: NodeID = try run.known(node)
      guard index <= run.indexLast else { throw CommandFailure(.impossible, "no log reaches index \(index)") }
      return [.cell(id, index)]
    case .entry(nil, let index):
      var holders: [Highlight] = []
      for id in run.nodeIDs where try run.answer(.cluster(.held(.id(id), index))) != "nothing" { holders.append(.cell(id, index)) }
      guard !holders.isEmpty else { throw CommandFailure(.impossible, "no node has an entry at index \(index)") }
      return holders
    case .messages(let pattern):
      let messages: [InFlightMessage] = try run.messages(matching: pattern)
      guard !messages.isEmpty else { throw CommandFailure(.impossible, "no such message is in flight") }
      return messages.map { .message($0.number) }
    }
  }
}
