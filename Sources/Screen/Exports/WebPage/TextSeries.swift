import TextFormats

/// Stores JSON texts that are much alike, each as its differences from an earlier one. Its size then follows what changes from one picture
/// to the next, and not how large the pictures are.
///
/// A text is cut into pieces before each `{`. Its entry is the JSON array `[base, step, ...]`, where `base` is the position of the earlier
/// text or null. A step is a new piece, or `[start, count]` for pieces of the base.
package struct TextSeries: Sendable {
  private typealias Piece = [UInt8]

  package private(set) var entries: [String] = []
  /// The last text of each kind. The kind is the first member of the text's object.
  private var latest: [Piece: (position: Int, pieces: [Piece])] = [:]

  package init() {}

  /// Returns the text's position.
  package mutating func add(_ text: String) -> Int {
    let kind = Array(text.utf8.prefix { $0 != UInt8(ascii: ",") })
    let pieces = Self.pieces(of: text)
    let base = latest[kind]
    if let base, base.pieces == pieces { return base.position }
    let steps = Self.steps(to: pieces, from: base?.pieces ?? [])
    entries.append(JSONText.array([base.map { String($0.position) } ?? "null"] + steps))
    latest[kind] = (entries.count - 1, pieces)
    return entries.count - 1
  }

  private static func pieces(of text: String) -> [Piece] {
    var pieces: [Piece] = []
    for byte in text.utf8 {
      if byte == UInt8(ascii: "{") || pieces.isEmpty { pieces.append([]) }
      pieces[pieces.count - 1].append(byte)
    }
    return pieces
  }

  private static func steps(to pieces: [Piece], from base: [Piece]) -> [String] {
    let starts = Dictionary(keepingFirst: base.enumerated().map { ($0.element, $0.offset) })
    var steps: [String] = []
    var position = 0
    while position < pieces.count {
      guard let start = starts[pieces[position]] else {
        steps.append(JSONText.string(String(decoding: pieces[position], as: UTF8.self)))
        position += 1
        continue
      }
      let count = zip(pieces[position...], base[start...]).prefix { $0 == $1 }.count
      steps.append("[\(start),\(count)]")
      position += count
    }
    return steps
  }
}
