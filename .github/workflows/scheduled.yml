name: Scheduled checks

on:
  schedule:
    - cron: "17 1 * * 6"
  workflow_dispatch:
    inputs:
      check:
        description: One check or step. Leave it empty to run every check.
        type: string
      soak-minutes:
        description: The length of the soak
        type: choice
        options: ["30", "120", "300"]
        default: "120"

permissions:
  contents: read

jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        # A test compares this list with test/release-check/scheduled.ts.
        check: >-
          ${{ fromJSON(inputs.check && inputs.check != 'all' && format('[{0}]', toJSON(inputs.check)) ||
          '["simulator", "builds", "mutants", "ring", "scheduler", "drbd", "witness", "watchdog", "libvirt",
          "adoption", "recipes", "postgresql-12", "postgresql-13", "mariadb-12", "mariadb-13", "redis-12", "redis-13",
          "ansible", "containers", "release", "readme", "bench", "soak"]') }}
    uses: ./.github/workflows/debian.yml
    with:
      name: ${{ matrix.check }}
      command: deploy/pnpm scheduled ${{ matrix.check }} --soak-minutes ${{ inputs.soak-minutes || 120 }}
