import RaftSession
import RaftSimulation
import TerminalUI

/// A part of the screen: a pane, something that lies on top, or a mode. It owns its state, its keys and what they do, and how it is drawn; it
/// sees a ``Scene`` to draw from, changes nothing but itself, and answers with ``Order``s.
protocol Component: Sendable {
  /// Where a person is in it, for messages: `the link matrix`.
  static var place: String { get }
  /// The keys that are its own, beside those that mean the same elsewhere.
  static var bindings: [KeyBinding] { get }
  /// All that it may ever offer. No key may do two things among them.
  static var allOffers: [KeyOffer] { get }

  /// What it takes now, the most useful first.
  var offers: [KeyOffer] { get }
  /// Whether keys are letters of a text.
  var isTyping: Bool { get }
  /// Whether digits in front of a key say how often.
  var takesCounts: Bool { get }
  /// Whether it fills the screen: nothing below is drawn.
  var isWhole: Bool { get }
  /// What stays readable of the main screen while this overlay is open.
  var backdrop: Backdrop { get }
  /// What it sees of that which changes most. It is not drawn again when anything else does.
  static var sees: Scene.Aspects { get }
  /// How long the program may sleep before something moves by itself, in milliseconds; nil while nothing does.
  var wakeAfterMilliseconds: Int? { get }

  /// Takes a key.
  ///
  /// - Returns: what is to be done; nil when the key means nothing here.
  mutating func handle(_ press: Press, _ scene: Scene) -> [Order]?
  /// Takes a click on something that it drew.
  mutating func click(_ target: Hit.Target, _ scene: Scene) -> [Order]
  /// Lets time pass; see ``ScreenModel/elapse(milliseconds:)``.
  mutating func elapse(milliseconds: Int) -> Bool
  /// Draws itself.
  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ scene: Scene)
  /// Whether another one is in the same state, so that it looks the same from the same scene.
  func isSame(as other: any Component) -> Bool
}

extension Component {
  static var bindings: [KeyBinding] { [] }
  static var sees: Scene.Aspects { .all }
  var offers: [KeyOffer] { Self.allOffers }
  var isTyping: Bool { false }
  var takesCounts: Bool { false }
  var isWhole: Bool { false }
  var backdrop: Backdrop { .dimmed }
  var wakeAfterMilliseconds: Int? { nil }
  mutating func click(_ target: Hit.Target, _ scene: Scene) -> [Order] { [] }
  mutating func elapse(milliseconds: Int) -> Bool { false }
  func isSame(as other: any Component) -> Bool { false }
}

extension Component where Self: Equatable {
  func isSame(as other: any Component) -> Bool { other as? Self == self }
}

/// What stays readable of the main screen under an overlay.
enum Backdrop: Hashable, Sendable {
  case dimmed
  /// The overlay is docked below the logs, because it talks about them.
  case logs
  /// The overlay only takes the bottom lines.
  case visible
}

/// A key that was pressed, as a component gets it.
struct Press: Sendable {
  /// The key.
  var key: KeyEvent
  /// What it means among the component's offers.
  var action: Action?
  /// The number that was typed before it.
  var count: Int?

  /// What a text that is only read does with a key that does not scroll: it closes. Help is asked for elsewhere.
  var closing: [Order]? { action == nil || action == .help ? nil : [.close] }

  /// The number that says how often, if the key is its next digit.
  var longerCount: Int? {
    guard let digit, digit > 0 || count != nil else { return nil }
    return min((count ?? 0) * 10 + digit, 1_000_000)
  }

  /// The digit that the key is, from 0 to 9.
  var digit: Int? {
    if case .character(let character) = key, character.isASCII { character.wholeNumberValue } else { nil }
  }
}
