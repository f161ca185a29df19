/// The details of a message, an event or the configuration, as named fields.
package struct InspectorSection: Hashable, Sendable {
  package enum Row: Hashable, Sendable {
    case field(String, String)
    case remark(String, Headline.Tone)
  }

  package var title: String
  package var subtitle: String
  package var rows: [Row]

  package init(_ title: String, subtitle: String = "", rows: [Row]) {
    self.title = title
    self.subtitle = subtitle
    self.rows = rows
  }
}
