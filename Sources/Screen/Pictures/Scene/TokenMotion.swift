import ClusterView
import Raft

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

/// What the last frame of the stage's ring knew of its tokens. A token never moves back.
package struct TokenPlaces: Sendable {
  var event: Int = 0
  var time: UInt64 = 0
  /// The numbers of the messages whose tokens have moved out to their resting places.
  var rested: Set<Int> = []

  package init() {}
}

/// Says how far along its link each token of the ring belongs, as a share from 0 to 1.
///
/// A token that is sent while time passes starts at its sender. When time stops, tokens move out to where they are clear of the sender and
/// of each other, and later cover the rest of the way from there.
struct TokenMotion {
  private let event: Int
  private let time: UInt64
  private let rested: Set<Int>
  private let isResting: Bool
  private let restProgress: Double

  /// Where a message rests that has just been sent.
  private static let restingStart: Double = 0.61
  /// Where a message is when it is due. It stops short, so that replies don't pile up against their receiver.
  static let end: Double = 0.85

  init(_ moment: PictureMoment, eventTime: UInt64, after last: TokenPlaces) {
    let time = moment.time ?? eventTime
    let isRewound = moment.event < last.event || time < last.time
    let holdsAtNewEvent = time == eventTime && moment.event != last.event
    let isTimePassing = moment.isPlaying && !holdsAtNewEvent && moment.restProgress >= 1
    self.time = time
    event = moment.event
    rested = last.rested
    isResting = isRewound || !isTimePassing
    restProgress = moment.restProgress
  }

  /// What the next frame needs to know.
  func places(of messages: [MessageView]) -> TokenPlaces {
    var places = TokenPlaces()
    places.event = event
    places.time = time
    places.rested = Set(messages.filter(hasRested).map { $0.number })
    return places
  }

  func share(of message: MessageView) -> Double {
    let start = hasRested(message) ? Self.restingStart * restProgress : 0
    let end = message.status == .blocked ? 1 : Self.end
    return start + (end - start) * message.progress(at: time)
  }

  private func hasRested(_ message: MessageView) -> Bool { isResting || rested.contains(message.number) }
}
