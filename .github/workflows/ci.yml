name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  linux:
    strategy:
      fail-fast: false
      matrix:
        part: [main, server, browser]
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3-bookworm
      # Reaps the node processes that the tests orphan.
      options: --init
    timeout-minutes: 90
    steps:
      # .ci/check-manual reads the last release's manual from the history.
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - name: Get etcd/raft's test data
        uses: actions/checkout@v5
        with:
          repository: etcd-io/raft
          ref: cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2
          path: .build-etcd-raft
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # A checkout gives the sources new dates, so only the builds of the dependencies are reused.
      - uses: actions/cache@v5
        with:
          path: |
            .build
            RealNodes/.build
          key: linux-${{ matrix.part }}-${{ hashFiles('Package.swift', 'RealNodes/Package.swift', 'Tools/setup.sh') }}
      - run: FASTRAFT_ETCD_DATA="$PWD/.build-etcd-raft" .ci/run ${{ matrix.part }}
      # DocC's file names have colons, which an artifact may not have.
      - name: Build the reference of the libraries
        if: matrix.part == 'server'
        run: |
          for library in RaftObservation RaftRecording RaftStorage RaftTesting; do swift build --target "$library"; done
          Packaging/make-reference
          tar -C .build/packages -czf reference.tar.gz fastraft.doccarchive
      - if: matrix.part == 'server'
        uses: actions/upload-artifact@v6
        with:
          name: reference
          path: reference.tar.gz

  # .ci/run skips this check, because Debian 12 lacks actionlint.
  workflows:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v5
      - uses: docker://rhysd/actionlint:1.7.12

  page:
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3-bookworm
      options: --init
    # The limits that .ci/full sets for these steps add up to 145 minutes, without the installation.
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
      # The page's build compares the contents of its sources, so it reuses every module below the first changed one.
      - uses: actions/cache@v5
        with:
          path: .build/web
          key: page-${{ hashFiles('Sources/**/*.swift', 'Packaging/make-web-module') }}
          restore-keys: page-
      - run: .ci/install
      - run: Packaging/make-web
      - run: node Web/tests/page.js
      - run: xvfb-run -a node Web/tests/webkit.js
      - run: cp .build/packages/fastraft.html .
      - uses: actions/upload-artifact@v6
        with:
          name: page
          path: fastraft.html
          retention-days: 30

  # This job has never run, because the project has no Mac. Until it has passed once, its failure does not fail the workflow.
  safari:
    needs: page
    runs-on: macos-26
    continue-on-error: true
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v7
        with:
          name: page
      - run: sudo safaridriver --enable
      - run: FASTRAFT_PAGE=fastraft.html node Web/tests/safari.js

  # The address is empty unless GitHub Actions is the source of the repository's Pages site.
  pages-settings:
    runs-on: ubuntu-24.04
    permissions:
      pages: read
    outputs:
      address: ${{ steps.settings.outputs.address }}
    steps:
      - id: settings
        name: Check that Pages is enabled
        if: github.event_name == 'push'
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if ! address=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq 'select(.build_type == "workflow").html_url' 2>errors); then
            grep -q 'HTTP 404' errors || { cat errors; exit 1; }
            address=
          fi
          if [ -z "$address" ]; then
            echo "::notice::The site will not be published. In the repository's settings, set the source of Pages to GitHub Actions."
          fi
          echo "address=$address" >>"$GITHUB_OUTPUT"

  # Builds the site from the page and the library that passed the tests, and checks its links.
  site:
    needs: [linux, page, pages-settings]
    runs-on: ubuntu-24.04
    container: swift:6.3-bookworm
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      - run: apt-get update && apt-get install -y python3-venv
      - uses: actions/download-artifact@v7
        with:
          name: page
          path: .build/packages
      - uses: actions/download-artifact@v7
        with:
          name: reference
      - run: tar -C .build/packages -xzf reference.tar.gz
      - run: Packaging/make-site "$ADDRESS" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
        env:
          ADDRESS: ${{ needs.pages-settings.outputs.address }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: .build/packages/site
          retention-days: 30

  pages:
    if: needs.pages-settings.outputs.address != ''
    needs: [site, pages-settings]
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5

  upgrades:
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3-bookworm
      options: --init
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/cache@v5
        with:
          path: .build/releases
          key: releases-${{ hashFiles('.ci/test-upgrades') }}
      - run: .ci/test-upgrades
      - run: .ci/test-chaos

  packages:
    runs-on: ubuntu-24.04
    container: swift:6.3-bookworm
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: apt-get update && apt-get install -y curl dpkg-dev libncurses-dev lintian
      - uses: actions/cache@v5
        with:
          path: |
            .build
            RealNodes/.build
          key: packages-${{ hashFiles('Package.swift', 'RealNodes/Package.swift', 'Tools/setup.sh') }}
      - name: Build the node without TLS
        run: swift build --package-path RealNodes --disable-default-traits --product fastraft-node
      - run: Packaging/install --prefix "$RUNNER_TEMP/prefix"
      - run: Packaging/make-deb && lintian --fail-on error,warning .build/packages/fastraft_*.deb
      - name: Run a cluster from the Debian package
        run: |
          apt-get install -y ./.build/packages/fastraft_*.deb
          cd "$RUNNER_TEMP"
          fastraft serve --nodes 3 --no-screen &
          curl --fail --retry 20 --retry-delay 1 --retry-all-errors -X PUT --data hello 127.0.0.1:7101/keys/greeting
          test "$(curl --fail 127.0.0.1:7103/keys/greeting)" = hello
          kill $!

  macos:
    runs-on: macos-26
    # It builds both packages twice, and runs the main one's tests at full size. This is the most that GitHub allows.
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
      - name: Get etcd/raft's test data
        uses: actions/checkout@v5
        with:
          repository: etcd-io/raft
          ref: cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2
          path: .build-etcd-raft
      - uses: actions/cache@v5
        with:
          path: |
            .build
            RealNodes/.build
          key: macos-${{ hashFiles('Package.swift', 'RealNodes/Package.swift', 'Tools/setup.sh') }}
      - run: brew install tmux
      - run: Tools/run run fast-commit
      - run: FASTRAFT_FULL=1 FASTRAFT_ETCD_DATA="$PWD/.build-etcd-raft" Tools/test
      - run: Tools/test --package-path RealNodes
      - run: Packaging/install --prefix "$RUNNER_TEMP/prefix"
