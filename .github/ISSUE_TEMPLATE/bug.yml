name: Bug report
description: Report wrong behavior of Nyx
labels: [bug]
body:
  - type: markdown
    attributes:
      value: Do not report a vulnerability here. Follow `SECURITY.md` instead.
  - type: textarea
    id: problem
    attributes:
      label: Problem
      description: What did you do, what did you expect, and what happened? Include the time in UTC and any error code.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `nyxctl --version`, for each node if they differ.
    validations:
      required: true
  - type: textarea
    id: cluster
    attributes:
      label: Cluster
      description: The operating system, the number of nodes, physical or virtual hosts, and the fence devices or witness.
    validations:
      required: true
  - type: textarea
    id: report
    attributes:
      label: Support bundle
      description: >
        Run `nyxctl report` as root on any node, and attach the archive. It covers the last 24 hours.


        **An attachment is public as soon as you upload it. Unpack the archive and read it first.** It contains the
        configuration, the state, the output of agents and the system logs of all nodes, with host names, addresses and
        user names. Nyx redacts its keys and the secrets that it knows. It cannot recognize a password in a parameter with
        an unrelated name, or one that an agent prints. See `docs/guides/report.md`.


        If you cannot publish the archive, paste the relevant lines of its `timeline.txt`. Never attach a backup or the
        cluster key.
