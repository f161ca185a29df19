import ClusterView
import Raft
import TerminalUI

/// The scene of the nodes, their clients and the messages between them.
package struct ClusterScene {
  private let view: ClusterView
  private let look: ClusterLook
  var title: String = ""
  /// The figures that a lesson states under the nodes.
  var readouts: [String] = []

  /// How far a message that has just been sent moves out while time stands still, as a share for ``TokenMotion``.
  private static let restingShare: Double = 0.61
  private static let captionLengthMax: Int = 60
  private static let valueLengthMax: Int = 14

  package init(view: ClusterView, look: ClusterLook) {
    self.view = view
    self.look = look
  }

  /// - Parameter places: What the last frame knew of the messages. On return, what this one does.
  func picture(at moment: PictureMoment, places: inout TokenPlaces) -> ScenePicture {
    let tokens = look.tokens(of: view, lastWave: look.lastWave(of: view, at: moment))
    let motion = TokenMotion(moment, eventTime: view.time, slots: nil, after: places)
    places = motion.places(of: tokens.map { $0.message })
    var scene = network
    scene.set("title", title)
    scene.set("nodes", view.nodes.map(object(of:)))
    scene.set("arrows", arrows(of: tokens, motion))
    scene.set("isMoving", moment.isPlaying && moment.restProgress >= 1)
    addWords(about: tokens.map { $0.message }, to: &scene)
    let elements = view.nodes.map { PictureElement.node($0.id) } + tokens.map { .message($0.message.number) }
    return ScenePicture(json: scene.json, elements: elements)
  }

  /// The part of the scene that is neither a node nor a message: the order of the nodes, a partition's sides, and the labels on links.
  package var network: SceneObject {
    var scene = SceneObject(["kind": "cluster"])
    scene.set("ring", numbers: view.ringOrder.map { $0.value })
    scene.set("sides", view.network.sides.map(object(of:)))
    scene.set("links", links)
    return scene
  }

  private func addWords(about messages: [MessageView], to scene: inout SceneObject) {
    if !look.isOnStage {
      let wave = WaveCaption(view, drawn: messages)
      let count = wave.delay.map { "Message delay \($0)" } ?? ""
      scene.set("caption", wave.isRetry ? "Retry" : count)
      scene.set("hasFootnote", true)
      scene.set("footnote", wave.text(width: Self.captionLengthMax) ?? "")
    }
    if let property = view.violatedProperty { scene.set("warning", "VIOLATED: \(property)") }
    if let joint = view.jointText { scene.set("note", "Joint: " + joint) }
    let blankCount = max((look.stage?.readoutRows ?? 0) - readouts.count, 0)
    scene.set("readouts", texts: readouts + [String](repeating: "", count: blankCount))
    scene.set("leavesRoom", look.stage?.keepsSecondPlace == true)
    scene.set("isNarrow", look.stage?.widensLogs == true)
  }

  package func object(of node: NodeView) -> SceneObject {
    var object = node.sceneObject
    if look.showsTerms { object.set("term", node.termText) }
    if look.showsTimers, let timer = node.timer { object.set("timer", numbers: [UInt64(max(timer.ticksLeft, 0)), UInt64(timer.scale)]) }
    object.set("site", node.site.map { ValueLabels.label(of: $0, length: Self.valueLengthMax) } ?? "")
    object.set("isPointedAt", look.highlights.contains(.node(node.id)))
    object.set("isSelected", node.id == look.selectedNode)
    if let client = node.client, look.showsClient(of: node) { object.set("client", Self.object(of: client)) }
    return object
  }

  private static func object(of client: ClientView) -> SceneObject {
    var object = SceneObject(["text": "client: " + ValueLabels.label(of: client.label, length: valueLengthMax)])
    switch client.state {
    case .waiting:
      object.set("state", "waiting")
      object.paint(.filled, .text)
    case .answered:
      object.set("state", "answered ✓")
      object.paint(.filled, .committedFast)
    case .lost:
      object.set("state", "no answer")
      object.paint(.filled, .fault)
    }
    return object
  }

  private func object(of side: NetworkView.Side) -> SceneObject {
    let caption = view.captions(of: side)[0]
    var object = SceneObject(["text": caption.plain, "ink": (side.hasQuorum ? StyleRole.reached : .linkCut).rawValue])
    object.set("nodes", numbers: side.nodes.map { $0.value })
    return object
  }

  private var links: [SceneObject] {
    func label(_ text: String, _ ink: StyleRole, on link: NodeLink) -> SceneObject {
      var object = SceneObject(["text": text, "ink": ink.rawValue])
      object.set("ends", numbers: [link.from.value, link.to.value])
      return object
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
  /// Each arrow has a `share`: how far it has come, in thousandths.
  private func arrows(of tokens: [MessageToken], _ motion: TokenMotion) -> [SceneObject] {
    let pointsAtAll = tokens.allSatisfy { look.pointsAt($0.message) }
    return tokens.map { token in
      var arrow = arrow(of: token)
      let share = motion.shares(of: token.message, clearance: Self.restingShare).now / TokenMotion.end
      arrow.set("share", number: Int(min(share, 1) * 1000))
      arrow.set("isPointedAt", !pointsAtAll && look.pointsAt(token.message))
      arrow.set("isSelected", token.message.number == look.selectedMessage)
      return arrow
    }
  }

  package func arrow(of token: MessageToken) -> SceneObject {
    let message = token.message
    var arrow = SceneObject(["target": PictureElement.message(message.number).sceneName, "ink": message.content.role.rawValue])
    arrow.set("ends", numbers: [message.from.value, message.to.value])
    arrow.set("texts", texts: texts(of: token))
    if let flight = message.flight { arrow.set("flight", numbers: [flight.lowerBound, flight.upperBound]) }
    arrow.set("isFaded", message.status == .received)
    arrow.set("stop", stop(of: message))
    if message.status == .lost || message.status == .blocked { arrow.set("failure", message.status.word) }
    return arrow
  }

  /// The ways to label an arrow, longest first. Only a lesson names heartbeats.
  private func texts(of token: MessageToken) -> [String] {
    let content = token.message.content
    if token.message.isRoutine { return look.isOnStage ? [TokenForm.heartbeatWord(content)] : [] }
    var suffix = token.otherCount > 0 ? " +\(token.otherCount)" : ""
    if token.message.status == .held { suffix += ", held" }
    var texts: [String] = []
    for form in [TokenForm.sentence, .word, .tight] {
      let text = form.words(for: content, isOnStage: look.isOnStage) + suffix
      if text != texts.last { texts.append(text) }
    }
    return texts
  }

  /// Where a message stops that cannot arrive now: at a partition's wall, half way, or in front of a node that is down.
  private func stop(of message: MessageView) -> String {
    guard [.held, .blocked, .lost].contains(message.status) else { return "" }
    if view.network.isPartitioned(between: message.from, and: message.to) { return "wall" }
    let isReceiverUp = view.nodes.contains { $0.id == message.to && $0.isRunning }
    return isReceiverUp ? "middle" : "end"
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

extension ClusterDrawing {
  /// The same picture for the web page's painter.
  package func scene(title: String = "", places: inout TokenPlaces) -> ScenePicture {
    var scene = ClusterScene(view: view, look: look)
    scene.title = title
    scene.readouts = readouts
    return scene.picture(at: moment, places: &places)
  }
}
