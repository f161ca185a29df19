/// The details of a selected node or message, as named fields.
public struct InspectorView: Hashable, Sendable {
  public enum Row: Hashable, Sendable {
    case field(String, String)
    case remark(String, Headline.Tone)
  }

  public struct Section: Hashable, Sendable {
    public var title: String
    public var subtitle: String
    public var rows: [Row]

    public init(_ title: String, subtitle: String = "", rows: [Row]) {
      self.title = title
      self.subtitle = subtitle
      self.rows = rows
    }
  }

  public var sections: [Section]

  public init(sections: [Section]) { self.sections = sections }
}
