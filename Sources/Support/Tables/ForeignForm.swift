import TextFormats

/// Names the forms of tables that are not read, for a message that says so.
package enum ForeignForm {
  private static let signatures: [(start: [UInt8], name: String)] = [
    ([0x50, 0x4B, 0x03, 0x04], "a workbook or a ZIP archive"), ([0xD0, 0xCF, 0x11, 0xE0], "an Excel workbook or another Office file"),
    (Array("%PDF-".utf8), "a PDF file"), ([0x89, 0x50, 0x4E, 0x47], "a picture"), ([0xFF, 0xD8, 0xFF], "a picture"),
    ([0x1F, 0x8B], "a compressed file"), (Array("SQLite format".utf8), "an SQLite database"), ([0x93, 0x4E, 0x55, 0x4D], "a NumPy array"),
  ]
  private static let markers: [(text: String, name: String)] = [
    ("<table", "HTML"), ("<td", "HTML"), ("<html", "HTML"), ("<?xml", "XML"), ("\\begin{tabular", "LaTeX"), ("\\begin{longtable", "LaTeX"),
    ("\\hline", "LaTeX"), ("\\midrule", "LaTeX"), ("{\\rtf", "RTF"), ("{| class=", "wiki markup"),
  ]

  package static func name(ofBytes bytes: [UInt8]) -> String? { signatures.first { bytes.starts(with: $0.start) }?.name }

  package static func name(ofLines lines: [String]) -> String? {
    for line in lines where line.utf8.contains(where: { "<\\{".utf8.contains($0) }) {
      let folded = Keyword.folded(SourceText.trimmed(line))
      if let marker = markers.first(where: { folded.contains(text: $0.text) }) { return marker.name }
      if folded.contains(text: "&") && folded.hasSuffix("\\\\") { return "LaTeX" }
    }
    return nil
  }
}
