name: Audit

on:
  schedule:
    - cron: "43 4 * * *"
  pull_request:
    paths: ["**/pnpm-lock.yaml"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  audit:
    strategy:
      fail-fast: false
      matrix:
        directory: [., tools/site]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: npx -y pnpm@12 audit
        working-directory: ${{ matrix.directory }}
