/// A suggested command line and its description.
typealias Completion = (text: String, help: String)
