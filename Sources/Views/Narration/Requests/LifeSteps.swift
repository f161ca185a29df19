import ClusterViewBuilder
import Explanations
import Raft
import Simulation

/// Collects the steps of a life. Nodes that do the same share a step, and a repetition adds none.
struct LifeSteps: Sendable {
  /// A sentence with a gap for the names of some nodes.
  struct Pattern: Hashable, Sendable {
    var start: String = ""
    let singular: String
    let plural: String
  }

  private struct Item: Sendable {
    var step: RequestLife.Step
    var pattern: Pattern?
    var nodes: [NodeID] = []
    /// Whether what the nodes did before this step is worth telling again.
    var beginsPhase: Bool = false
  }

  /// What nodes do further apart than this gets separate steps.
  private static let sharedMicrosecondsMax: UInt64 = 50_000

  /// The ID under which the value is proposed on the fast track.
  var content: ContentID?
  /// The term of the election that the request is waiting for.
  var contestedTerm: Term?
  /// The nodes whose crash is a step, so that their restart must be one too.
  var crashedNodes: Set<NodeID> = []
  private(set) var rivals: [EntryValue] = []
  private var items: [Item] = []
  private var eventNumber: Int = 0
  private var microseconds: UInt64 = 0

  var all: [RequestLife.Step] { items.map { $0.step } }
  var isEmpty: Bool { items.isEmpty }
  var lastEvent: Int { items.last?.step.event ?? 0 }

  mutating func read(_ event: LifeEvent, at microseconds: UInt64, messages: Set<MessageNumber>) {
    eventNumber = event.record.number
    self.microseconds = microseconds
    describe(event, messages: messages)
  }

  mutating func add(_ kind: RequestLife.Step.Kind, _ text: String) { items.append(Item(step: step(kind, text), beginsPhase: true)) }

  mutating func add(_ kind: RequestLife.Step.Kind, _ node: NodeID, _ singular: String, _ plural: String) {
    add(kind, node, Pattern(singular: " " + singular, plural: " " + plural))
  }

  mutating func add(_ kind: RequestLife.Step.Kind, _ node: NodeID, _ pattern: Pattern) {
    let phaseStart = items.lastIndex { $0.beginsPhase } ?? 0
    var nodes = [node]
    let alike = items.indices[phaseStart...].filter { items[$0].pattern == pattern }
    if alike.contains(where: { items[$0].nodes.contains(node) }) { return }
    if let position = alike.last, microseconds - items[position].step.microseconds <= Self.sharedMicrosecondsMax {
      nodes = (items.remove(at: position).nodes + nodes).sorted()
    }
    let text = pattern.start + nodeNames(nodes) + (nodes.count == 1 ? pattern.singular : pattern.plural)
    items.append(Item(step: step(kind, text), pattern: pattern, nodes: nodes))
  }

  /// Adds a step unless the life has it already.
  mutating func addOnce(_ kind: RequestLife.Step.Kind, _ text: String) {
    if !items.contains(where: { $0.step.text == text }) { items.append(Item(step: step(kind, text))) }
  }

  mutating func insert(_ step: RequestLife.Step) {
    items.insert(Item(step: step), at: items.firstIndex { $0.step.event > step.event } ?? items.count)
  }

  /// Remembers a rival, and returns its name.
  mutating func rival(_ value: EntryValue?) -> String {
    guard let value else { return "another value" }
    if !rivals.contains(value) { rivals.append(value) }
    return FallBack.label(value)
  }

  private func step(_ kind: RequestLife.Step.Kind, _ text: String) -> RequestLife.Step {
    RequestLife.Step(event: eventNumber, microseconds: microseconds, kind: kind, text: text)
  }
}
