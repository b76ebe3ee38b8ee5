# The job that the other workflows share. The tests need Debian, root and the Git history.
name: Run on Debian

on:
  workflow_call:
    inputs:
      name:
        description: The name of the job and of its logs
        type: string
        required: true
      command:
        description: A program and its arguments, separated by spaces
        type: string
        required: true
      minutes:
        description: The deadline. The default leaves time to save the logs before the runner's limit of 6 hours.
        type: number
        default: 345

permissions:
  contents: read

jobs:
  run:
    name: ${{ inputs.name }}
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Run the command
        timeout-minutes: ${{ inputs.minutes }}
        env:
          COMMAND: ${{ inputs.command }}
        run: |
          read -ra words <<<"$COMMAND"
          .github/in-debian "${words[@]}"
      - name: Make the logs readable
        if: ${{ !cancelled() }}
        run: sudo chmod -Rf a+rX /nyx/.cache/{release-check,failures,machines/logs,soak} || true
      - name: Save the results and logs
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: ${{ inputs.name }}-${{ github.run_attempt }}
          path: |
            /nyx/.cache/release-check
            /nyx/.cache/failures
            /nyx/.cache/machines/logs
            /nyx/.cache/soak
          include-hidden-files: true
          if-no-files-found: ignore
