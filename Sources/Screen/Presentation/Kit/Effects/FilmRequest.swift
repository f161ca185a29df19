/// A moving picture that the user has asked for.
package struct FilmRequest: Hashable, Sendable {
  enum Format: Hashable, Sendable { case animation, asciicast }

  let format: Format
  let events: ClosedRange<Int>
  let path: String
}
