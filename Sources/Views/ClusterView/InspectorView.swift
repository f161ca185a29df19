/// The details of a selected node or message, as named fields.
package struct InspectorView: Hashable, Sendable {
  package enum Row: Hashable, Sendable {
    case field(String, String)
    case remark(String, Headline.Tone)
  }

  package struct Section: Hashable, Sendable {
    package var title: String
    package var subtitle: String
    package var rows: [Row]

    package init(_ title: String, subtitle: String = "", rows: [Row]) {
      self.title = title
      self.subtitle = subtitle
      self.rows = rows
    }
  }

  package var sections: [Section]

  package init(sections: [Section]) { self.sections = sections }
}
