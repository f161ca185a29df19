import ClusterView
import Raft
import TerminalUI
import TextFormats

/// One picture as plain data, for the painter in `Web/src/painter`. It says what there is, what it is called and what it means. The painter
/// decides only where things go.
package struct ScenePicture: Hashable, Sendable {
  package let json: String
  /// What the user can point at.
  package var elements: [PictureElement] = []
}

/// How something is drawn. The shape repeats the meaning of the colour, so a theme without colours loses nothing.
enum SceneShape: String {
  case filled, outlined, dashed
  /// Only a faint background.
  case faint
  /// Only the text.
  case bare
}

/// A JSON object of a scene. It leaves out members that are empty or false.
package struct SceneObject {
  package private(set) var members: [(String, String)] = []

  package var json: String { JSONText.object(members) }

  init(_ texts: KeyValuePairs<String, String> = [:]) {
    for (name, text) in texts { set(name, text) }
  }

  mutating func set(_ name: String, _ text: String) {
    if !text.isEmpty { members.append((name, JSONText.string(text))) }
  }

  mutating func set(_ name: String, _ flag: Bool) {
    if flag { members.append((name, "true")) }
  }

  mutating func set(_ name: String, number: some BinaryInteger) { members.append((name, String(number))) }

  mutating func set(_ name: String, texts: [String]) { members.append((name, JSONText.array(texts.map(JSONText.string)))) }

  mutating func set(_ name: String, numbers: [UInt64]) { members.append((name, JSONText.array(numbers.map { String($0) }))) }

  mutating func set(_ name: String, _ object: SceneObject) { members.append((name, object.json)) }

  mutating func set(_ name: String, _ objects: [SceneObject]) { members.append((name, JSONText.array(objects.map { $0.json }))) }

  /// - Parameter ink: The theme's role that gives the colour.
  mutating func paint(_ shape: SceneShape, _ ink: StyleRole) {
    set("shape", shape.rawValue)
    set("ink", ink.rawValue)
  }
}

extension PictureElement {
  /// The element's name in a scene. The page sends it back when the user clicks there.
  package var sceneName: String {
    switch self {
    case .node(let node): "node \(node)"
    case .cell(let node, let index): "cell \(node) \(index)"
    case .event(let number): "event \(number)"
    case .message(let number): "message \(number)"
    case .write(let node, let position): "write \(node) \(position)"
    }
  }
}

extension NodeView {
  /// The node's name and looks, as every picture has them.
  package var sceneObject: SceneObject {
    var object = SceneObject(["name": name, "role": role.rawValue, "target": PictureElement.node(id).sceneName])
    object.set("id", number: id.value)
    switch role {
    case .leader: object.paint(.filled, .leader)
    case .staleLeader, .candidate, .preCandidate: object.paint(.outlined, role.style.role)
    case .crashed: object.paint(.dashed, .fault)
    case .unknown, .learner, .nonMember: object.paint(.dashed, .dim)
    case .follower, .unreported: object.paint(.faint, .text)
    }
    return object
  }
}
