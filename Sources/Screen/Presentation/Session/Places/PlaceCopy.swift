import Runs
import TextFormats

/// All that it takes to reopen a place. Its text is a ``WorkLog``, with lines for the other fields anywhere in it. Those start with a
/// colon, and have their texts in base64url. Only the label is plain, so that a list of copies need not decode them.
package struct PlaceCopy: Sendable {
  package static let firstLine: String = ": fastraft place 1\n"

  package var label: String = ""
  var title: String?
  var origin: RunSource?
  /// The text of a lesson that is not in the course.
  var lessonSource: String = ""
  /// The text of a scenario that has slides.
  var scenarioSource: String = ""
  var position = Bookmark(branch: 0, event: 0)
  /// The position of the page or the slide, and the branch that has its events. Nil in free play.
  var page: (position: Int, branch: Int)?
  package var captions: [Bookmark: EventCaption] = [:]
  /// The lines of the ``WorkLog``.
  package var work: String = ""
  /// Whether it differs from what it was opened with.
  var isChanged: Bool = true
  /// The web page stores its other places inside the current one: those on the stack from the bottom up, and those that are closed.
  package var textsBehind: [String] = []
  package var closedTexts: [String] = []

  package init() {}

  package var isOfLesson: Bool { if case .lesson? = origin { true } else { false } }

  /// Returns nil if a line is damaged.
  package init?(text: String) {
    var work: [UInt8] = []
    for line in Array(text.utf8).split(separator: UInt8(ascii: "\n")) {
      guard line.first == UInt8(ascii: ":") else {
        work += line
        work.append(UInt8(ascii: "\n"))
        continue
      }
      let words = line.split(separator: UInt8(ascii: " "), omittingEmptySubsequences: false).map { String(decoding: $0, as: UTF8.self) }
      guard words.count > 1, read(words[1], Array(words.dropFirst(2))) else { return nil }
    }
    self.work = String(decoding: work, as: UTF8.self)
  }

  private mutating func read(_ field: String, _ words: [String]) -> Bool {
    switch field {
    case "fastraft": return words == ["place", "1"]
    case "label": label = words.joined(separator: " ")
    case "unchanged": isChanged = false
    case "captions": captions = [:]
    case "page":
      guard let numbers = Self.bookmark(in: words) else { return false }
      page = (position: numbers.event, branch: numbers.branch)
    case "at":
      guard let place = Self.bookmark(in: words) else { return false }
      position = place
    case "caption":
      guard words.count == 4, let place = Self.bookmark(in: words) else { return false }
      guard let text = Self.decoded(words[2]), let note = Self.decoded(words[3]) else { return false }
      captions[place] = EventCaption(text: text, note: note)
    default: return words.first.flatMap(Self.decoded).map { read(field, text: $0) } ?? false
    }
    return true
  }

  private mutating func read(_ field: String, text: String) -> Bool {
    switch field {
    case "title": title = text
    case "lesson": origin = .lesson(text)
    case "scenario": origin = .scenario(text)
    case "lesson-source": lessonSource = text
    case "scenario-source": scenarioSource = text
    case "behind": textsBehind.append(text)
    case "closed": closedTexts.append(text)
    default: return false
    }
    return true
  }

  private static func bookmark(in words: [String]) -> Bookmark? {
    guard words.count >= 2, let branch = Int(words[0]), let event = Int(words[1]), branch >= 0, event >= 0 else { return nil }
    return Bookmark(branch: branch, event: event)
  }

  /// The run with its branches and captions, at its cursor. Nil if the text is damaged.
  var run: Run? {
    guard var run = WorkLog.run(from: work, lesson: nil), run.branches.indices.contains(position.branch) else { return nil }
    run.captions = captions
    run.checkout(position.branch, at: position.event)
    return run
  }
}

// Writing.
extension PlaceCopy {
  var text: String {
    var head = Self.firstLine + ": label \(label)\n: at \(position.branch) \(position.event)\n"
    if let page { head += ": page \(page.branch) \(page.position)\n" }
    if let title { head += Self.line("title", title) }
    if case .lesson(let name)? = origin { head += Self.line("lesson", name) }
    if case .scenario(let name)? = origin { head += Self.line("scenario", name) }
    if !lessonSource.isEmpty { head += Self.line("lesson-source", lessonSource) }
    if !scenarioSource.isEmpty { head += Self.line("scenario-source", scenarioSource) }
    if !isChanged { head += ": unchanged\n" }
    return head + Self.lines(of: captions) + work
  }

  /// The lines that replace all captions before them.
  package static func lines(of captions: [Bookmark: EventCaption]) -> String {
    let sorted = captions.sorted { ($0.key.branch, $0.key.event) < ($1.key.branch, $1.key.event) }
    let lines = sorted.map { ": caption \($0.key.branch) \($0.key.event) \(encoded($0.value.text)) \(encoded($0.value.note))\n" }
    return ": captions\n" + lines.joined()
  }

  package static func lines(behind: [String], closed: [String]) -> String {
    (behind.map { line("behind", $0) } + closed.map { line("closed", $0) }).joined()
  }

  private static func line(_ field: String, _ text: String) -> String { ": \(field) \(encoded(text))\n" }
  private static func encoded(_ text: String) -> String { Base64URL.text(of: Array(text.utf8)) }
  private static func decoded(_ word: String) -> String? { Base64URL.bytes(of: word).map { String(decoding: $0, as: UTF8.self) } }
}
