import Races
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

// A number that is typed before a key either names nodes, as in `4x`, or is a count, as in `7l`.
extension ClusterScreen {
  /// The nodes that a number can name now.
  private var numberedNodes: [NodeID] {
    guard let top = stack.last else { return simulatedRun?.nodeIDs ?? [] }
    return top.unwrapped(as: RaceMode.self)?.race.fast.nodeIDs ?? []
  }

  /// The nodes that the number typed so far names.
  var markedNodes: [NodeID] { input.count.map { NodeNumber($0, among: numberedNodes).nodes } ?? [] }

  /// The node that is drawn as selected. A number, or a prompt that a number has opened, takes the mark without moving the selection.
  var shownSelection: NodeID {
    let marked = markedNodes
    return marked.count == 1 ? marked[0] : stack.last?.unwrapped(as: PromptOverlay.self)?.node ?? focus.node
  }

  /// Appends a digit to the number, and returns false for any other key.
  mutating func addDigit(_ key: KeyEvent) -> Bool {
    guard let longer = KeyPress(key: key, count: input.count).longerCount else { return false }
    setNumber(longer)
    return true
  }

  /// Lets Esc cancel the number and Backspace shorten it. Returns whether the key did one of these.
  mutating func correctNumber(with key: KeyEvent) -> Bool {
    guard let number = input.count else { return false }
    if !numberedNodes.isEmpty { notice = nil }
    guard key == .escape || key == .backspace else { return false }
    input.count = nil
    if key == .backspace && number >= 10 { setNumber(number / 10) }
    return true
  }

  mutating func cancelNumber() { _ = correctNumber(with: .escape) }

  private mutating func setNumber(_ number: Int) {
    input.count = number
    if numberedNodes.isEmpty { return }
    let nodes = markedNodes
    if nodes.isEmpty { return inform("\(number) is a count for the next key. Esc cancels it.") }
    let atOneNode: [Action] = [.crash, .restart, .campaign, .propose] + (stack.isEmpty ? [.read] : [])
    let actions = nodes.count == 1 ? atOneNode : [.contend] + (stack.isEmpty ? [.crash, .restart] : [])
    let hints = actions.compactMap { action in keyMap.bindings.first { $0.action == action }.map { "\(keyName(of: action)) \($0.hint)" } }
    inform("\(number) names \(nodeNames(nodes)) (\(hints.joined(separator: ", "))), or is a count.")
  }

  /// Uses up the number for a key. Returns nil, after saying why, if the key's action takes nodes and the number names none.
  mutating func takePress(of key: KeyEvent, as action: Action?) -> KeyPress? {
    var press = KeyPress(key: key, action: action, count: input.repeats)
    guard let number = input.count.take(), let action, action.takesNodes, !numberedNodes.isEmpty else { return press }
    do { press.nodes = try NodeNumber(number, among: numberedNodes).nodes(for: action) } catch {
      problem(error.description)
      return nil
    }
    // A race takes its faults one at a time.
    if press.nodes.count > 1 && action.repeatsAtNodes && !stack.isEmpty {
      problem("Name one node at a time.")
      return nil
    }
    return press
  }

  /// Performs an action at the nodes that the user has named in words.
  mutating func perform(_ action: Action, at nodes: [NodeID]) {
    let known = source.nodeIDs
    if let unknown = nodes.first(where: { !known.contains($0) }) { return problem(NodeNumber.absence(of: unknown, among: known)) }
    if nodes.isEmpty { return problem("Expected a node's number. The cluster has \(nodeNames(known)).") }
    if action == .contend { return perform(KeyPress(key: .enter, action: action, nodes: nodes)) }
    if nodes.count > 1 && !action.repeatsAtNodes { return problem("Name one node at a time.") }
    for node in nodes { perform(KeyPress(key: .enter, action: action, nodes: [node])) }
  }

  func interventions(for press: KeyPress) -> Interventions? {
    simulatedRun.map {
      Interventions(run: $0, selectedNode: press.nodes.first ?? focus.node, repeats: press.count, keys: keyMap, namedNodes: press.nodes)
    }
  }
}

extension Canvas {
  /// The part of a node's row in a table that has its name.
  private static let nodeNameColumns: Int = 4

  /// Highlights nodes in every picture that has been drawn.
  mutating func mark(_ nodes: [NodeID]) {
    if nodes.isEmpty { return }
    hosted.markedNodes += nodes
    for area in hits {
      guard case .node(let node) = area.target, nodes.contains(node) else { continue }
      let isWholeNode = area.owner == .pane(.cluster) || area.rect.height > 1
      buffer.restyle(isWholeNode ? area.rect : area.rect.columns(0, count: Self.nodeNameColumns)) {
        $0 = Style(.prompt, [.bold, .reverse])
      }
    }
  }
}
