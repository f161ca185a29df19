/// A line as it may be, with what it does.
typealias Completion = (text: String, help: String)
