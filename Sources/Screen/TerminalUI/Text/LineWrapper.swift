/// Finds where a text wraps, from the widths of its characters. Positions are offsets in its UTF-8.
struct LineWrapper {
  struct Line {
    var indent: Int = 0
    /// Empty until the line has a word.
    var bytes: Range<Int> = 0..<0
  }

  private let width: Int
  private let indent: Int
  private var lines: [Line] = []
  private var line = Line()
  private var lineColumns: Int = 0
  private var position: Int = 0
  private var wordStart: Int = 0
  private var wordColumns: Int = 0
  /// The spaces before the current word.
  private var spaceCount: Int = 0

  init(width: Int, indent: Int) {
    self.width = width
    self.indent = indent
  }

  mutating func add(_ text: String) {
    guard text.singleCellCount != nil else {
      for character in text { add(character) }
      return
    }
    for scalar in text.unicodeScalars {
      if scalar == " " { addSpace() } else { addGlyph(columns: 1, byteCount: UTF8.width(scalar)) }
    }
  }

  mutating func finish() -> [Line] {
    endWord()
    lines.append(line)
    return lines
  }

  private mutating func add(_ character: Character) {
    if character.isNewline {
      endWord()
      startLine(indent: 0)
      skip(character.utf8.count)
    } else if character == " " {
      addSpace()
    } else {
      addGlyph(columns: character.columns, byteCount: character.utf8.count)
    }
  }

  private mutating func addSpace() {
    endWord()
    spaceCount += 1
    skip(1)
  }

  private mutating func addGlyph(columns: Int, byteCount: Int) {
    let isFirstWord = lines.isEmpty && line.bytes.isEmpty
    if wordColumns + columns > width - (isFirstWord ? 0 : indent) { endWord() }
    wordColumns += columns
    position += byteCount
  }

  private mutating func skip(_ byteCount: Int) {
    position += byteCount
    wordStart = position
  }

  private mutating func endWord() {
    guard wordStart < position else { return }
    // Spaces at a wrap point are dropped. Leading spaces that fit are deliberate indentation.
    if lineColumns + spaceCount + wordColumns > width {
      if !line.bytes.isEmpty { startLine(indent: indent) }
      spaceCount = 0
    }
    let start = line.bytes.isEmpty ? wordStart - spaceCount : line.bytes.lowerBound
    line.bytes = start..<position
    lineColumns += spaceCount + wordColumns
    wordStart = position
    wordColumns = 0
    spaceCount = 0
  }

  private mutating func startLine(indent: Int) {
    lines.append(line)
    line = Line(indent: indent)
    lineColumns = indent
    spaceCount = 0
  }
}
