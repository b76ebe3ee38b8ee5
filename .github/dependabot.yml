version: 2
updates:
  - package-ecosystem: npm
    directories: [/, /tools/site]
    schedule:
      interval: weekly
    # A compromised version is usually withdrawn within days. Security updates do not wait.
    cooldown:
      default-days: 7
    commit-message:
      prefix: build
      include: scope
    groups:
      node:
        patterns: ["node-linux-*"]
      production:
        dependency-type: production
        exclude-patterns: ["node-linux-*"]
        update-types: [minor, patch]
      development:
        dependency-type: development
        update-types: [minor, patch]
    # See "Update the bundled software" in docs/internals/releasing.md.
    ignore:
      - dependency-name: "node-linux-*"
        update-types: ["version-update:semver-major"]
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    cooldown:
      default-days: 7
    commit-message:
      prefix: ci
    groups:
      actions:
        patterns: ["*"]
