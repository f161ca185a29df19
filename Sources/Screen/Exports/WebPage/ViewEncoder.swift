import ClusterView
import Pictures
import Raft
import Runs
import TextFormats

/// Encodes successive views as JSON.
///
/// Consecutive views are nearly equal, so each node, row and tally is stored once in ``parts`` and referred to by its position.
struct ViewEncoder {
  static let tallyCount: Int = 6
  private static let writeCount: Int = 3

  private(set) var parts: [String] = []
  private let names: MessageNames
  /// The position of each JSON value in ``parts``. The keys are UTF-8 bytes, because `String` treats canonically equivalent Unicode strings
  /// as equal.
  private var positions: [[UInt8]: Int] = [:]
  private var previous: ClusterView?
  private var previousMembers: [String: String] = [:]
  private var recentRows: [SequenceRow: String] = [:]
  private var recentTallies: [(tally: VoteTally, reference: String)] = []
  private var knownNodes: [NodeView: String] = [:]

  init(names: MessageNames) { self.names = names }

  /// Encodes a view as a JSON object that has only the members that changed since the previous view.
  mutating func changes(in view: ClusterView, headline: Headline) -> String {
    let pending: [Int] = [MessageView.Status.inFlight, .held, .blocked].map { status in view.messages.count { $0.status == status } }
    let scene = ClusterScene(view: view, look: ClusterLook(selectedNode: nil))
    var members: [(String, String)] = [
      ("headline", part(JSONText.array([SemanticColor(headline.tone).rawValue.json, headline.lead.json, headline.detail.json]))),
      ("status", part(Self.status(of: view))), ("network", part(scene.network.json)), ("nodes", view.nodes.jsonArray { node($0, scene) }),
      ("rows", rows(of: view)),
      ("pending", JSONText.array(pending.map { "\($0)" })), ("lastIndex", "\(view.lastIndex)"),
      ("arrows", view.tokens.jsonArray { part(scene.arrow(of: $0).json) }),
      ("hiddenTallies", "\(view.tallies.dropFirst(Self.tallyCount).count { $0.outcome == .open })"),
    ]
    let tallies: ArraySlice<VoteTally> = view.tallies.prefix(Self.tallyCount)
    if tallies != previous?.tallies.prefix(Self.tallyCount) { members.append(("tallies", references(to: tallies))) }
    previous = view
    return JSONText.object(members.filter { previousMembers.updateValue($0.1, forKey: $0.0) != $0.1 })
  }

  /// Adds a JSON value to ``parts`` unless it is already there, and returns its position as a JSON number.
  private mutating func part(_ json: String) -> String {
    let key: [UInt8] = Array(json.utf8)
    if let position = positions[key] { return String(position) }
    positions[key] = parts.count
    parts.append(json)
    return String(parts.count - 1)
  }

  private mutating func node(_ node: NodeView, _ scene: ClusterScene) -> String {
    var node: NodeView = node
    node.cells = []
    if !node.pendingWrites.isEmpty { return part(Self.json(of: node, scene)) }
    if let known: String = knownNodes[node] { return known }
    let reference: String = part(Self.json(of: node, scene))
    knownNodes[node] = reference
    return reference
  }

  private mutating func references(to tallies: ArraySlice<VoteTally>) -> String {
    let known: [(tally: VoteTally, reference: String)] = recentTallies
    recentTallies = tallies.map { tally in known.first { $0.tally == tally } ?? (tally, part(Self.json(of: tally))) }
    return recentTallies.jsonArray { $0.reference }
  }

  private mutating func rows(of view: ClusterView) -> String {
    // Discard the cached rows if the number of nodes changed, because that affects how a row names its senders and receivers.
    let known: [SequenceRow: String] = view.nodes.count == previous?.nodes.count ? recentRows : [:]
    let references: [String] = view.sequence.map { known[$0] ?? part(json(of: $0, in: view)) }
    recentRows = Dictionary(keepingFirst: zip(view.sequence, references))
    return JSONText.array(references)
  }

  private func json(of row: SequenceRow, in view: ClusterView) -> String {
    switch row {
    case .note(let note):
      return JSONText.object([
        ("mark", note.kind.look.mark.json), ("ink", note.kind.look.ink.rawValue.json), ("node", note.node.jsonOrNull { "\($0)" }),
        ("text", note.text.json),
      ])
    case .messages(let group):
      let content: MessageView.Content = group.content
      let ends: String = group.messages.jsonArray { JSONText.array(["\(group.peer(of: $0))", $0.status.word.json]) }
      return JSONText.object([
        ("delay", group.knownDelay.jsonOrNull { "\($0)" }), ("ink", content.ink.rawValue.json), ("hub", "\(group.hub)"),
        ("reply", "\(group.isReply)"),
        ("ends", ends), ("route", group.route(in: view).json), ("text", content.summary.json), ("detail", content.detail.json),
        ("kind", (content.isForeign ? "" : names.name(of: content.kind)).json),
      ])
    }
  }

  private static func status(of view: ClusterView) -> String {
    let cuts: [String] = view.network.cuts.map { view.name(of: $0.from) + ($0.isBothWays ? "↔" : "→") + view.name(of: $0.to) }
    var faults: [String] = view.partitionText.map { ["Partitioned: \($0)"] } ?? []
    if !cuts.isEmpty { faults.append("Cut: " + cuts.joined(separator: ", ")) }
    if view.network.impairedLinkCount > 0 { faults.append("Slow, lossy or filtered links: \(view.network.impairedLinkCount)") }
    if let property = view.violatedProperty { faults.append("VIOLATED: \(property)") }
    return JSONText.object([
      ("term", view.nodes.contains { $0.isTermKnown } ? "\(view.term)" : "\"?\""),
      ("track", (view.isComplete ? view.fastTrack.text : "trace").json),
      ("faults", faults.jsonArray { $0.json }), ("membership", view.membership.jsonOrNull { $0.json }),
    ])
  }

  private static func json(of node: NodeView, _ scene: ClusterScene) -> String {
    let writes = [
      ("writes", node.pendingWrites.prefix(writeCount).jsonArray { $0.json }),
      ("hiddenWrites", "\(node.pendingWrites.dropFirst(writeCount).count)"),
    ]
    return JSONText.object(scene.node(node).members + writes)
  }

  private static func json(of tally: VoteTally) -> String {
    let notes = tally.reasons.prefix(1) + [tally.obstacle, tally.note].compactMap { $0 }
    let options: String = tally.options.jsonArray { (option: VoteTally.Option) -> String in
      let marks: [(String, String)] = option.marks.sorted { $0.key < $1.key }.map { ("\($0.key)", $0.value.symbol.json) }
      let count = tally.standing(of: option) ?? "\(option.count) of \(option.marks.count)"
      let (result, ink): (String, SemanticColor) =
        switch tally.outcome {
        case .open: (count, SemanticColor(tally.purpose, colourNumber: option.colourNumber))
        case .reached(let word): (option.hasLost ? "" : word, .committed)
        case .failed(let word): (word, .quiet)
        }
      return JSONText.object([
        ("label", option.label.json), ("ink", ink.rawValue.json), ("marks", JSONText.object(marks)), ("result", result.json),
      ])
    }
    return JSONText.object([
      ("title", tally.title.json), ("open", "\(tally.outcome == .open)"), ("options", options), ("notes", notes.jsonArray { $0.json }),
      ("thresholds", tally.thresholds.jsonArray { JSONText.array([$0.text.json, "\($0.isReached)"]) }),
    ])
  }
}
