/// What the user has written about an event, for a talk.
package struct EventCaption: Hashable, Sendable {
  package enum Part: String, CaseIterable, Sendable {
    /// The words of a slide.
    case caption
    /// What only the speaker reads.
    case note
  }

  package static let bytesMax: Int = 2000

  package var text: String
  package var note: String

  package init(text: String = "", note: String = "") {
    self.text = text
    self.note = note
  }

  package subscript(part: Part) -> String {
    get { part == .caption ? text : note }
    set { if part == .caption { text = newValue } else { note = newValue } }
  }
}

extension Run {
  /// The caption of the event under the cursor. Every branch that has the event shares it.
  package var caption: EventCaption {
    get { captions[captionPlace] ?? EventCaption() }
    set { captions[captionPlace] = newValue == EventCaption() ? nil : newValue }
  }

  /// The key of that caption in ``captions``.
  package var captionPlace: Bookmark { Bookmark(branch: journal.owner(of: cursor, on: branch), event: cursor) }

  /// The captions and notes of the current branch, in order.
  package var branchCaptions: [(event: Int, caption: EventCaption)] {
    let own = captions.filter { branch(branch, contains: $0.key) }
    return own.map { (event: $0.key.event, caption: $0.value) }.sorted { $0.event < $1.event }
  }

  /// The events of the current branch that have a slide, in order.
  package var captionedEvents: [Int] { branchCaptions.filter { !$0.caption.text.isEmpty }.map { $0.event } }
}
