import ClusterView
import Raft
import TerminalUI

/// The scene of the nodes, their clients and the messages between them.
package struct ClusterScene {
  private let view: ClusterView
  private let look: ClusterLook
  /// The figures that a lesson states under the nodes.
  package var readouts: [String] = []

  private static let captionLengthMax: Int = 60
  private static let valueLengthMax: Int = 14

  package init(view: ClusterView, look: ClusterLook) {
    self.view = look.visiblePart(of: view)
    self.look = look
  }

  /// - Parameter places: What the last frame knew of the messages. On return, what this one does.
  package func picture(at moment: PictureMoment, places: inout TokenPlaces) -> ScenePicture {
    let tokens = look.tokens(of: view, lastWave: look.lastWave(of: view, at: moment))
    let motion = TokenMotion(moment, eventTime: view.time, after: places)
    places = motion.places(of: tokens.map { $0.message })
    var picture = emptyPicture
    picture.nodes = view.nodes.map(node)
    picture.arrows = arrows(of: tokens, motion)
    picture.isMoving = moment.isPlaying && moment.restProgress >= 1
    addWords(about: tokens.map { $0.message }, to: &picture)
    return .cluster(picture)
  }

  /// The part of the scene that is neither a node nor a message: the order of the nodes, a partition's sides, and the labels on links.
  package var network: ScenePicture { .cluster(emptyPicture) }

  private var emptyPicture: ClusterPicture { ClusterPicture(ring: view.ringOrder, sides: view.network.sides.map(side), links: links) }

  private func addWords(about messages: [MessageView], to picture: inout ClusterPicture) {
    if look.traits.numbersDelays {
      let wave = WaveCaption(view, drawn: messages)
      let count = wave.delay.map { "Delay \($0) in flight" } ?? ""
      // A slide's caption counts the delays that have passed, not the one that is under way.
      picture.caption = look.hasText ? "" : count
      picture.footnote = wave.text(width: Self.captionLengthMax) ?? ""
    }
    if let property = view.violatedProperty { picture.warning = "VIOLATED: \(property)" }
    if let joint = view.jointText { picture.note = "Joint: " + joint }
    let blankCount = max((look.stage?.readoutRows ?? 0) - readouts.count, 0)
    picture.readouts = readouts + [String](repeating: "", count: blankCount)
    picture.leavesRoom = look.stage?.keepsSecondPlace == true
    picture.isNarrow = look.stage?.widensLogs == true
  }

  package func node(_ node: NodeView) -> SceneNode {
    var result = SceneNode(node, highlights: look.highlights)
    if look.showsTerms { result.term = node.termText }
    if look.showsTimers { result.timer = node.timer }
    if look.showsClient(of: node) { result.client = node.client.map(Self.client) }
    let site = node.site.map { ValueLabels.label(of: $0, length: Self.valueLengthMax) }
    result.site = [site, node.slownessText.map { "slow " + $0 }].compactMap { $0 }.joined(separator: ", ")
    result.isSelected = node.id == look.selectedNode
    return result
  }

  private static func client(_ client: ClientView) -> SceneNode.Client {
    let text = "client: " + ValueLabels.label(of: client.label, length: valueLengthMax)
    return switch client.state {
    case .waiting: SceneNode.Client(text: text, state: "waiting", look: SceneLook(.filled, .text))
    case .answered: SceneNode.Client(text: text, state: "answered ✓", look: SceneLook(.filled, .committedFast))
    case .lost: SceneNode.Client(text: text, state: "no answer", look: SceneLook(.filled, .fault))
    }
  }

  private func side(_ side: NetworkView.Side) -> ClusterPicture.Side {
    let caption = SceneText(text: view.captions(of: side)[0].plain, ink: side.hasQuorum ? .reached : .linkCut)
    return ClusterPicture.Side(nodes: side.nodes, caption: caption)
  }

  private var links: [ClusterPicture.LinkLabel] {
    func label(_ text: String, _ ink: StyleRole, on link: NodeLink) -> ClusterPicture.LinkLabel {
      ClusterPicture.LinkLabel(link: link, label: SceneText(text: text, ink: ink))
    }
    var labels = view.network.cuts.map { label("\($0.text(in: view)) cut", .linkCut, on: NodeLink(from: $0.from, to: $0.to)) }
    for mark in look.stage?.linkMarks ?? [] {
      switch mark.kind {
      case .loss: labels.append(label("× lost", .linkCut, on: mark.link))
      case .latency(let text): if look.hasFreeLinks(in: view) { labels.append(label(text, .milestone, on: mark.link)) }
      }
    }
    return labels
  }
}

// Messages.
extension ClusterScene {
  private func arrows(of tokens: [MessageToken], _ motion: TokenMotion) -> [SceneArrow] {
    let pointsAtAll = tokens.allSatisfy { look.pointsAt($0.message) }
    return tokens.map { token in
      var arrow = arrow(of: token)
      let share = motion.share(of: token.message) / TokenMotion.end
      arrow.share = Int(min(share, 1) * 1000)
      arrow.isPointedAt = !pointsAtAll && look.pointsAt(token.message)
      arrow.isSelected = token.message.number == look.selectedMessage
      return arrow
    }
  }

  package func arrow(of token: MessageToken) -> SceneArrow {
    let message = token.message
    return SceneArrow(
      number: message.number, link: message.link, status: message.status, ink: message.content.role, texts: texts(of: token),
      flight: message.flight, stop: stop(of: message), isSeveral: token.otherCount > 0)
  }

  /// The ways to label an arrow, longest first. Only a lesson names heartbeats.
  private func texts(of token: MessageToken) -> [String] {
    let content = token.message.content
    if token.message.isRoutine { return look.traits.showsBookkeeping ? [TokenForm.heartbeatWord(content)] : [] }
    let suffix = token.message.status == .held ? ", held" : ""
    let usesPaperNames = look.traits.prefersPaperNames && view.fastTrack == .unsupported
    let keepsName = look.traits.prefersPaperNames && content.kind == .vote
    let isCountedByText = look.hasText && look.traits.numbersDelays
    var texts: [String] = []
    for form in [TokenForm.sentence, .word, .tight] where form == .sentence || !keepsName {
      let count = form == .sentence && !isCountedByText ? token.countText : ""
      let text = form.words(for: content, usesPaperNames: usesPaperNames) + count + suffix
      if text != texts.last { texts.append(text) }
    }
    return texts
  }

  private func stop(of message: MessageView) -> SceneArrow.Stop? {
    guard [.held, .blocked, .lost].contains(message.status) else { return nil }
    if view.network.isPartitioned(between: message.from, and: message.to) { return .wall }
    let isReceiverUp = view.nodes.contains { $0.id == message.to && $0.isRunning }
    return isReceiverUp ? .middle : .end
  }
}

extension ClusterView {
  /// The nodes in clockwise order. That is the order of their IDs, unless a partition's sides would then not be in one piece each.
  fileprivate var ringOrder: [NodeID] {
    let ids = nodes.map { $0.id }
    let wallCount = ids.indices.count { network.isPartitioned(between: ids[$0], and: ids[($0 + 1) % ids.count]) }
    let sideBySide = nodesBySide.map { $0.id }
    return wallCount <= network.sides.count ? ids : sideBySide + ids.filter { !sideBySide.contains($0) }
  }
}
