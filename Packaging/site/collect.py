"""Collects the site's pages and writes the generator's configuration.

usage: collect.py DIRECTORY ADDRESS REPOSITORY

The site has README.md and every file that can be reached from it by links. Its navigation is the table in Documentation/README.md.
"""
import os
import re
import shutil
import sys
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]
MANUAL = ROOT / "Documentation"
# Code comes first, so that text in it is never taken for a link.
CODE_OR_LINK = re.compile(r"(?s:```.*?```)|`[^`\n]*`|\]\((?P<target>[^)\s]+)\)")
PAGE_PLACEHOLDER = "<!-- the site links to the web page here -->"
PAGE_LINK = "**[Run it in your browser](fastraft.html)**, or [begin with the first lesson](fastraft.html#lesson/why-consensus)."


def is_docc_article(source):
    return source.parent.suffix == ".docc"


def site_path(source):
    """Where a file of the repository is in the site."""
    if is_docc_article(source):
        module = Path("library/documentation", source.parent.stem.lower())
        is_landing_page = source.stem == source.parent.stem
        return module if is_landing_page else module / source.stem.lower()
    if source.is_relative_to(MANUAL):
        return "manual" / source.relative_to(MANUAL)
    return source.relative_to(ROOT)


def site_link(source, folder):
    """A link from a folder of the site. DocC finds its page by the folder's address, and fails if index.html follows."""
    path = os.path.relpath(site_path(source), folder)
    return path + "/" if is_docc_article(source) else path


def docc_anchor(article, anchor):
    """DocC keeps a heading's capitals in its anchor, and GitHub does not. Both drop its punctuation."""
    for heading in re.findall(r"^#+ (.+)$", article.read_text(), re.MULTILINE):
        spelling = re.sub(r"[^\w -]", "", heading).replace(" ", "-")
        if spelling.lower() == anchor:
            return spelling
    return None


def convert_link(page, target, linked):
    """Returns the link's address in the site, and adds the file to `linked` if the site needs a copy of it."""
    if re.match(r"[a-z]+:|#", target):
        return target
    path, _, anchor = target.partition("#")
    source = (page.parent / path).resolve()
    if not source.is_file() or not source.is_relative_to(ROOT):
        sys.exit(f"{page.relative_to(ROOT)}: the link {target} does not lead to a file of the repository")
    if not is_docc_article(source):
        linked.append(source)
    elif anchor:
        anchor = docc_anchor(source, anchor)
        if anchor is None:
            sys.exit(f"{page.relative_to(ROOT)}: the link {target} does not lead to a heading")
    address = site_link(source, site_path(page).parent)
    return f"{address}#{anchor}" if anchor else address


def unescape_bars(row):
    """In a table, GitHub needs a backslash before a bar in code. The generator would print that backslash."""
    return re.sub(r"`[^`]*`", lambda code: code[0].replace("\\|", "|"), row)


def convert_page(page, linked, repository):
    def convert(match):
        return f"]({convert_link(page, match['target'], linked)})" if match["target"] else match[0]

    text = CODE_OR_LINK.sub(convert, page.read_text())
    text = re.sub(r"^\|.*", lambda row: unescape_bars(row[0]), text, flags=re.MULTILINE)
    if repository:
        text = text.replace("…/fastraft", repository)
    return text.replace(PAGE_PLACEHOLDER, PAGE_LINK)


def copy_files(destination, repository):
    pending = [ROOT / "README.md"]
    while pending:
        source = pending.pop()
        copy = destination / site_path(source)
        if copy.exists():
            continue
        copy.parent.mkdir(parents=True, exist_ok=True)
        if source.suffix == ".md":
            copy.write_text(convert_page(source, pending, repository))
        else:
            shutil.copyfile(source, copy)


def navigation():
    """A bold row of the index starts a section, and a row that starts with a link is a page."""
    items = [
        {"Home": "README.md"},
        {"Run it in your browser": "fastraft.html"},
        {"API reference": "library/documentation/"},
        {"Contents": "manual/README.md"},
    ]
    section = items
    for row in (MANUAL / "README.md").read_text().splitlines():
        if heading := re.match(r"\| \*\*(.+?)\*\*", row):
            section = []
            items.append({heading[1]: section})
        elif link := re.match(r"\| \[(.+?)\]\((.+?)\)", row):
            section.append({link[1]: site_link((MANUAL / link[2]).resolve(), ".")})
    return items


def main(directory, address, repository):
    copy_files(Path(directory, "docs"), repository)
    settings = yaml.safe_load(Path(__file__).with_name("settings.yml").read_text())
    settings.update(site_url=address, nav=navigation())
    if repository:
        settings["repo_url"] = repository
    Path(directory, "mkdocs.yml").write_text(yaml.safe_dump(settings, sort_keys=False))


main(*sys.argv[1:])
