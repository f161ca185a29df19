import ClusterView
import Raft
import TerminalUI

/// The moment that a picture of the cluster shows.
package struct PictureMoment: Sendable {
  let event: Int
  /// The simulated time, if it may be later than the event.
  let time: UInt64?
  let isPlaying: Bool
  /// How far the tokens have glided toward their resting places, from 0 to 1.
  let restProgress: Double

  package init(event: Int, time: UInt64?, isPlaying: Bool, restProgress: Double = 1) {
    self.event = event
    self.time = time
    self.isPlaying = isPlaying
    self.restProgress = restProgress
  }
}

/// Where the tokens were in the last frame. A token never moves back from there.
package struct TokenPlaces: Sendable {
  struct Place: Sendable {
    var rect: Rect
    var form: TokenForm
    var hasRested: Bool
    /// The numbers of the messages on other links that the token stands for.
    var joined: [Int] = []
  }

  var slots: NodeSlots?
  var event: Int = 0
  var time: UInt64 = 0
  /// The place of each token, by the number of its message.
  var tokens: [Int: Place] = [:]

  package init() {}
}

/// Says how far along its lane each token belongs, as a share from 0 to 1.
///
/// A token that is sent while time passes starts at its sender. When time stops, tokens move out to where they are clear of the sender and
/// of each other, and later cover the rest of the way from there.
struct TokenMotion {
  let event: Int
  let time: UInt64
  /// The tokens of the last frame. Empty unless this frame follows on from it.
  let previous: [Int: TokenPlaces.Place]
  private let isResting: Bool
  private let restProgress: Double

  /// Where a message rests that has just been sent. Just short of the middle, it has a stop left on even the shortest lane.
  private static let restingStart: Double = 0.49
  /// Where a message is when it is due. It stops short, so that replies don't pile up against their receiver.
  static let end: Double = 0.85

  init(_ moment: PictureMoment, eventTime: UInt64, slots: NodeSlots?, after last: TokenPlaces) {
    let time = moment.time ?? eventTime
    let isRewound = moment.event < last.event || time < last.time
    let followsOn = last.slots == slots && !isRewound
    let holdsAtNewEvent = time == eventTime && moment.event != last.event
    let isTimePassing = moment.isPlaying && !holdsAtNewEvent && moment.restProgress >= 1
    self.time = time
    event = moment.event
    previous = followsOn ? last.tokens : [:]
    isResting = !followsOn || !isTimePassing
    restProgress = moment.restProgress
  }

  func hasRested(_ message: MessageView) -> Bool { isResting || previous[message.number]?.hasRested == true }

  /// What the next frame needs to know, in a picture whose tokens have no cells.
  func places(of messages: [MessageView]) -> TokenPlaces {
    var places = TokenPlaces()
    places.event = event
    places.time = time
    for message in messages { places.tokens[message.number] = TokenPlaces.Place(rect: .empty, form: .arrow, hasRested: hasRested(message)) }
    return places
  }

  /// Where a token belongs now, and where it would rest.
  ///
  /// - Parameter clearance: The share from which the token no longer touches its sender.
  func shares(of message: MessageView, clearance: Double) -> (now: Double, resting: Double) {
    let restingStart = min(max(Self.restingStart, clearance), Self.end)
    let start = hasRested(message) ? restingStart * restProgress : 0
    return (share(of: message, from: start), share(of: message, from: restingStart))
  }

  private func share(of message: MessageView, from start: Double) -> Double {
    let end = message.status == .blocked ? 1 : Self.end
    return start + (end - start) * message.progress(at: time)
  }
}
